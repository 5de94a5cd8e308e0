package io.arewealive.core.base.values;

/** Checks of safety that also run in production, unlike {@code assert}. */
public final class Invariants {
    private Invariants() {}

    /**
     * Ends the current step of the state machine if the condition is false. None of its effects is executed, and the node takes no further part in
     * the cluster; the application continues.
     */
    public static void require(boolean condition, String violation) {
        if (!condition) {
            throw new IllegalStateException("a safety check has failed: " + violation);
        }
    }
}
