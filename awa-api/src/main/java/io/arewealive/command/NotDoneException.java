package io.arewealive.command;

import java.io.Serial;

/**
 * Thrown by {@link Outcome#orElseThrow} when a command was not executed or its outcome is unknown. {@link #outcome}
 * tells whether a retry can help, and which command id to use.
 */
public final class NotDoneException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final transient Outcome outcome;

    NotDoneException(Outcome outcome) {
        super(outcome.explain());
        this.outcome = outcome;
    }

    /** Returns the outcome of the command. */
    public Outcome outcome() {
        return outcome;
    }
}
