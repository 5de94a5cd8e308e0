package io.arewealive.core.remedy;

/** A text that names remedies, from code that does not know the wording of its node. */
@FunctionalInterface
public interface Advice {

    /** Returns the text in this wording. */
    String in(Wording wording);

    /** Creates a text that ends with a remedy. */
    static Advice of(String beginning, Remedy remedy) {
        return wording -> beginning + wording.name(remedy);
    }
}
