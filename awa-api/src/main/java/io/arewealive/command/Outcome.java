package io.arewealive.command;

import io.arewealive.internal.show.FailureText;

/**
 * The outcome of a command. A command is any write to the cluster, such as a change to a key, the node table, a setting or the voters.
 *
 * <p>Call {@link #orElseThrow} if your code cannot continue without the write:
 *
 * <pre>{@code
 * awa.nodes().add("db-4", "10.0.0.4", 7800).orElseThrow();
 * }</pre>
 *
 * <p>Otherwise, inspect the outcome:
 *
 * <pre>{@code
 * Outcome outcome = awa.keyValue().compareAndSet("jobs/nightly", Optional.empty(), KvValue.of("web-1"));
 * if (outcome.isDone()) {
 *     work();
 * } else if (outcome.isRefused(Refusal.NO_MATCH)) {
 *     log.info("another node runs the job");
 * } else {
 *     log.warn(outcome.explain());
 * }
 * }</pre>
 *
 * <p>Every outcome carries its command id. After {@link NoQuorum}, {@link NoLeader} or {@link Unknown}, it is safe to retry with the same
 * id, because a command is applied at most once.
 */
public sealed interface Outcome {

    /** Returns the id of the command. */
    CommandId commandId();

    /** Returns the outcome as a word, as in JMX and JSON: {@code done pending refused no-quorum no-leader unknown}. */
    String word();

    /**
     * Returns a human-readable explanation of why the command was not executed and what to do next; empty if it was
     * executed.
     */
    String message();

    /** Returns the complete outcome as one human-readable sentence, for example for a log message. */
    String explain();

    /** Returns whether the command was executed. */
    default boolean isDone() {
        return this instanceof Done;
    }

    /** Returns whether the cluster refused the command for this reason. */
    default boolean isRefused(Refusal reason) {
        return this instanceof Refused refused && refused.reason() == reason;
    }

    /**
     * Returns this outcome as {@link Done} if the command was executed, and throws otherwise.
     *
     * @throws NotDoneException if the command was not executed, or its outcome is unknown
     */
    default Done orElseThrow() {
        if (this instanceof Done done) {
            return done;
        }
        throw new NotDoneException(this);
    }

    /**
     * Returns the overall outcome of a retry after an earlier attempt with the same id returned {@link Unknown}.
     * {@link NoQuorum} and {@link NoLeader} become {@link Unknown}, because they state only that the latest attempt
     * wrote nothing. A node does this itself, except for attempts that it cannot know: attempts through other nodes
     * with an id that this node has created.
     */
    default Outcome afterUnknown() {
        if (this instanceof NoQuorum || this instanceof NoLeader) {
            String cause = message().replace("nothing was written", "this attempt wrote nothing");
            return new Unknown(commandId(), "an earlier attempt may still be applied; " + cause);
        }
        return this;
    }

    /**
     * The command is stored on the disks of a quorum and has been applied.
     *
     * @param number the number of the change: the version of the node table after it (for a setting or maintenance: the
     *     current version), the revision of the key-value store after it, or the log index of a command that changes
     *     nothing
     * @param lease the lease that was granted or renewed, which is also a fencing token; otherwise the lease that the
     *     value is bound to, or 0
     * @param already whether an earlier attempt with the same id had been applied, as far as this node knows
     * @param copies the number of disks that are known to hold the command, at least 1. Exactly 1 in a cluster with one
     *     voter if no observer is connected or none has confirmed it in time: until one has, the command would be lost
     *     with the voter's disk
     */
    record Done(CommandId commandId, long number, long lease, boolean already, int copies) implements Outcome {

        /** Creates an outcome without a lease. */
        public Done(CommandId commandId, long number, boolean already, int copies) {
            this(commandId, number, 0, already, copies);
        }

        /** Returns a copy with this number of disks. */
        public Done withCopies(int disks) {
            return new Done(commandId, number, lease, already, disks);
        }

        @Override
        public String word() {
            return "done";
        }

        @Override
        public String message() {
            return "";
        }

        @Override
        public String explain() {
            return "done";
        }
    }

    /**
     * The cluster has accepted the command, but could not complete it within the timeout. The cluster completes the
     * command as soon as possible.
     *
     * @param message what the command is waiting for, and what to do next
     */
    record Pending(CommandId commandId, String message) implements Outcome {
        @Override
        public String word() {
            return "pending";
        }

        @Override
        public String explain() {
            return "accepted, but not completed yet: " + message;
        }
    }

    /**
     * The cluster refused the command; nothing changed.
     *
     * @param reason the reason, for programs
     * @param revision the revision at which the key was last written, if its value did not match the condition;
     *     otherwise 0
     * @param message the reason and what to do next, for people
     */
    record Refused(CommandId commandId, Refusal reason, long revision, String message) implements Outcome {

        /** Creates an outcome without a revision. */
        public Refused(CommandId commandId, Refusal reason, String message) {
            this(commandId, reason, 0, message);
        }

        @Override
        public String word() {
            return "refused";
        }

        @Override
        public String explain() {
            return message;
        }
    }

    /**
     * The command was not executed because there is no quorum. This attempt never entered a log, so it will not be
     * applied later. If the id is from another node, or an earlier attempt through this node may still be applied, the
     * outcome is {@link Unknown} instead.
     *
     * @param message what is missing
     */
    record NoQuorum(CommandId commandId, String message) implements Outcome {
        @Override
        public String word() {
            return "no-quorum";
        }

        @Override
        public String explain() {
            return FailureText.withCause("no quorum", ", nothing was written", message);
        }
    }

    /**
     * The command was not executed because no Raft leader is known yet, or because this node is overloaded, closed or
     * failed and cannot forward the command. This attempt wrote nothing.
     *
     * @param message the cause, and whether to try again or to use another node
     */
    record NoLeader(CommandId commandId, String message) implements Outcome {
        @Override
        public String word() {
            return "no-leader";
        }

        @Override
        public String explain() {
            return FailureText.withCause("no leader", " yet, try again", message);
        }
    }

    /**
     * The command may have entered a log, in this or an earlier attempt, but its outcome was not observed in time.
     * Query it later with {@code NodeTable.outcomeOf}, or retry with the same id.
     *
     * @param message what was observed
     * @param forgotten whether the outcome can no longer be determined, because too many commands have followed since
     *     the id was created. This attempt was not executed, and another one with the same id will not be either: check
     *     whether the intended change is present, and if not, repeat the command with a new id
     */
    record Unknown(CommandId commandId, String message, boolean forgotten) implements Outcome {

        /** Creates an outcome that can still be determined. */
        public Unknown(CommandId commandId, String message) {
            this(commandId, message, false);
        }

        @Override
        public String word() {
            return "unknown";
        }

        @Override
        public String explain() {
            return "outcome unknown: " + message;
        }
    }
}
