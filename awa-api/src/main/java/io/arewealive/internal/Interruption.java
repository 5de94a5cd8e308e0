package io.arewealive.internal;

import java.util.Optional;

/** Why a node interrupts a run. The run then counts as failed even if its task returns, because it may have left work undone. */
public enum Interruption {
    LEASE_LOST("it lost its lease and was interrupted"),
    STOPPED("it did not finish before its instance stopped, and was interrupted"),
    TIME_LIMIT("it exceeded its time limit and was interrupted");

    private final String text;

    Interruption(String text) {
        this.text = text;
    }

    /** Returns why a run has failed; empty if it has succeeded. */
    public static Optional<String> failure(Optional<Interruption> interruption, Optional<String> thrown) {
        return interruption
                .map(cause -> cause.text + thrown.map(text -> ": " + text).orElse(""))
                .or(() -> thrown);
    }
}
