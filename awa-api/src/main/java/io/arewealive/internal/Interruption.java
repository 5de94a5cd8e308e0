package io.arewealive.internal;

/**
 * The reason why a node interrupts a job run. An interrupted run counts as failed even if its task returns normally,
 * because the task may have left work undone.
 */
public enum Interruption {
    LEASE_LOST("it lost its lease and was interrupted"),
    STOPPED("it did not finish before its instance stopped, and was interrupted"),
    TIME_LIMIT("it exceeded its time limit and was interrupted");

    private final String text;

    Interruption(String text) {
        this.text = text;
    }

    /** Returns a description of the interruption. */
    public String text() {
        return text;
    }
}
