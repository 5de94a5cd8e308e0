package io.arewealive.core.fleet.service;

/** The repair action of a check. */
public interface CheckRepair {

    /**
     * Runs the action, unless the node refuses it or the action is still in its cooldown. Blocks until the action has
     * finished.
     */
    Result run(Observation failure) throws InterruptedException;

    /**
     * The result of an attempt to run the action.
     *
     * @param text a human-readable description
     */
    record Result(Outcome outcome, String text) {}

    /** Whether the action ran and, if so, whether it succeeded. */
    enum Outcome {
        NOT_RUN,
        SUCCEEDED,
        FAILED
    }
}
