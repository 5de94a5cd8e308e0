package io.arewealive.testkit;

/** Lets one unit test be quick in every build, and thorough in the profile {@code long}. */
public final class Effort {

    private Effort() {}

    /** Returns the number of seeds, or a similar figure, for this build. */
    public static int of(int quick, int thorough) {
        return Boolean.getBoolean("test.thorough") ? thorough : quick;
    }
}
