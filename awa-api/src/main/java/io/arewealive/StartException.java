package io.arewealive;

import java.io.Serial;

/** Thrown when a node cannot start. No part of the node is left running. */
public final class StartException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final Reason reason;

    /** Creates an exception with a message that states the problem, its place and cause, and the remedy. */
    public StartException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** As {@link #StartException(Reason, String)}, with a cause. */
    public StartException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the machine-readable reason. The message explains the reason to a human reader. */
    public Reason reason() {
        return reason;
    }

    /** The reasons why a node cannot start. Each reason maps to an exit code of the launcher. */
    public enum Reason {
        /** The target directory of a restore is not empty. Exit code 1. */
        NOT_EMPTY(1),
        /**
         * The cluster refuses this node: its name belongs to another node, its id is in use, it was expelled, or it was
         * about to bootstrap a second cluster. Exit code 77, because an operator has to resolve this.
         */
        REFUSED(77),
        /**
         * The node can neither bootstrap nor join a cluster: it knows no other nodes, and none of {@code first},
         * {@code join} and {@code database} is configured. Exit code 64.
         */
        NO_START_GIVEN(64),
        /** The data directory cannot be written. Exit code 73. */
        DATA_NOT_WRITABLE(73),
        /** The data directory is damaged. Exit code 74. */
        DATA_DAMAGED(74),
        /** Another process uses the data directory. Exit code 75. */
        IN_USE(75),
        /**
         * Something that the node needs is not available yet, for example while the machine boots: an IP address, name
         * resolution or the correct time. Exit code 75, because a retry a moment later may succeed.
         */
        NOT_YET(75),
        /** The port is in use. Exit code 76. */
        PORT_IN_USE(76),
        /** The node's keys do not match the cluster's keys, or the node is not authorized. Exit code 77. */
        NOT_ALLOWED(77),
        /** A module, file or setting that is required for startup is missing or unusable. Exit code 78. */
        INCOMPLETE(78);

        private final int exitCode;

        Reason(int exitCode) {
            this.exitCode = exitCode;
        }

        /** Returns the exit code of the launcher. */
        public int exitCode() {
            return exitCode;
        }
    }
}
