package io.arewealive.core.security;

import java.io.Serial;

/** Thrown if the files of a node or cluster cannot be created, copied or read. */
public final class InitException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final Reason reason;

    InitException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    InitException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the exit code for the shell. */
    public int exitCode() {
        return reason.exitCode;
    }

    /** Returns whether a retry may succeed later, for example after the clock was set. */
    public boolean isTemporary() {
        return reason == Reason.NOT_YET;
    }

    /** The kind of failure, which determines the exit code. */
    enum Reason {
        REFUSED(1),
        USAGE(64),
        BAD_INPUT(65),
        NOT_WRITABLE(73),
        NOT_YET(75),
        INCOMPLETE(78),
        NOT_PERMITTED(77);

        private final int exitCode;

        Reason(int exitCode) {
            this.exitCode = exitCode;
        }
    }
}
