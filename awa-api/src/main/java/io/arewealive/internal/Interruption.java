package io.arewealive.internal;

/** Why a node interrupts a run. The run then counts as failed even if its task returns, because it may have left work undone. */
public enum Interruption {
    LEASE_LOST("it lost its lease and was interrupted"),
    STOPPED("it did not finish before its instance stopped, and was interrupted"),
    TIME_LIMIT("it exceeded its time limit and was interrupted");

    private final String text;

    Interruption(String text) {
        this.text = text;
    }

    /** Returns what has happened. */
    public String text() {
        return text;
    }
}
