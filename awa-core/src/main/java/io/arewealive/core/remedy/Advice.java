package io.arewealive.core.remedy;

/**
 * A message that contains remedies, and whose wording is chosen later. Used by code that does not know its node's
 * {@link Wording}.
 */
@FunctionalInterface
public interface Advice {

    /** Returns the text in this wording. */
    String in(Wording wording);

    /** Creates a text that ends with a remedy. */
    static Advice of(String beginning, Remedy remedy) {
        return wording -> beginning + wording.name(remedy);
    }
}
