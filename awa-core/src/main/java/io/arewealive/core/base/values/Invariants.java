package io.arewealive.core.base.values;

/** Safety checks that also run in production, unlike {@code assert}. */
public final class Invariants {
    private Invariants() {}

    /**
     * Aborts the current step of the state machine if the condition is false. None of the step's effects is executed,
     * and the node takes no further part in the cluster. The application keeps running.
     */
    public static void require(boolean condition, String violation) {
        if (!condition) {
            throw new IllegalStateException("a safety check has failed: " + violation);
        }
    }
}
