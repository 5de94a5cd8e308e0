package io.arewealive.jmx;

import java.io.Serial;

/** Thrown when a request to a server fails. The {@link #reason} tells whether a retry can help. */
public final class RemoteAwaException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final Reason reason;

    RemoteAwaException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    RemoteAwaException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the machine-readable reason for the failure. */
    public Reason reason() {
        return reason;
    }

    /** The reasons for a failed request, each with an exit code of the command line. */
    public enum Reason {
        /** No connection could be established, so no request was sent; a retry is safe. Exit code 69. */
        NOT_REACHABLE(69),
        /**
         * The connection was lost or the timeout expired before the response arrived; the request may have been
         * executed. Exit code 69.
         */
        NO_ANSWER(69),
        /** A Java process responds, but provides no AWA node, or several. Exit code 69. */
        NO_NODE(69),
        /**
         * Wrong user name or password, missing permission, or an untrusted certificate; a retry does not help. Exit
         * code 77.
         */
        NOT_ALLOWED(77);

        private final int exitCode;

        Reason(int exitCode) {
            this.exitCode = exitCode;
        }

        /** Returns the exit code of the command line. */
        public int exitCode() {
            return exitCode;
        }
    }
}
