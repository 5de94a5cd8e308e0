package io.arewealive.core.remedy;

/**
 * A message that contains remedies, which are formatted later, for example as launcher commands or as Java calls. Used
 * by code that does not know its node's {@link Wording}.
 */
@FunctionalInterface
public interface Advice {

    /** Returns the message, with its remedies formatted by the given {@link Wording}. */
    String in(Wording wording);

    /** Creates a text that ends with a remedy. */
    static Advice of(String beginning, Remedy remedy) {
        return wording -> beginning + wording.name(remedy);
    }
}
