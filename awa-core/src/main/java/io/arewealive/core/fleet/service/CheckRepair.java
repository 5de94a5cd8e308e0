package io.arewealive.core.fleet.service;

/** The action of a check. */
public interface CheckRepair {

    /** Runs the action unless the node refuses it or its cooldown has not passed. Blocks until it has ended. */
    Result run(Observation failure) throws InterruptedException;

    /**
     * How an attempt has ended.
     *
     * @param text for people
     */
    record Result(Outcome outcome, String text) {}

    /** Whether the action has run, and with success. */
    enum Outcome {
        NOT_RUN,
        SUCCEEDED,
        FAILED
    }
}
