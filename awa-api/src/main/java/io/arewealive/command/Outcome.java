package io.arewealive.command;

import io.arewealive.show.FailureText;

/**
 * The outcome of a command: of any write to the cluster, such as a change of the node table, of a setting, of the voters, or of keys and
 * values.
 *
 * <pre>{@code
 * nodes.add("db-4", "10.0.0.4", 7800).orElseThrow();               // done, or an exception that states the reason
 *
 * Outcome outcome = keys.compareAndSet("jobs/nightly", Optional.empty(), me); if (outcome.isDone()) { work(); } else if
 * (outcome.isRefused(Refusal.NO_MATCH)) { log.info("another node runs the job"); } else { log.warn(outcome.explain()); } }</pre>
 *
 * <p>Every outcome carries the id of its command. A retry with the same id after {@link NoQuorum}, {@link NoLeader} or {@link Unknown} is
 * safe: the command is applied at most once.
 */
public sealed interface Outcome {

    /** Returns the id of the command. */
    CommandId commandId();

    /** Returns the outcome as a word, as in JMX and JSON: {@code done pending refused no-quorum no-leader unknown}. */
    String word();

    /** Returns why the command was not executed and what to do next, for people; empty if it was executed. */
    String message();

    /** Returns the complete outcome in one sentence for people, for example for a log. */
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
     * Returns the result, for callers that depend on the command.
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
     * Returns the outcome for a caller whose earlier attempt with the same id ended as {@link Unknown}. {@link NoQuorum} and
     * {@link NoLeader} state only that the last attempt wrote nothing, so they become {@link Unknown}.
     */
    default Outcome afterUnknown() {
        return this instanceof NoQuorum || this instanceof NoLeader
                ? new Unknown(commandId(), "an earlier attempt may still be applied; this one was not: " + message())
                : this;
    }

    /**
     * The command is on the disks of a majority and has been applied.
     *
     * @param number the number of the change: the version of the node table after it (for a setting or maintenance: the current version),
     *     the revision of the key-value store after it, or the log index of a command that changes nothing
     * @param lease the lease that was granted or renewed, which is also a fencing token; otherwise the lease that the value is bound to, or
     *     0
     * @param already whether an earlier attempt with the same id had been applied, as far as this node knows
     * @param copies the number of disks that are known to hold the command, at least 1. Exactly 1 in a cluster with one voter if no
     *     observer is connected or none has confirmed it in time: until one has, the command would be lost with the voter's disk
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
     * The cluster has accepted the command, but could not complete it in time. It completes it as soon as possible.
     *
     * @param message what it waits for, and what to do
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
     * @param revision the revision at which the key was last written, if its value did not match the condition; otherwise 0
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
     * There is no quorum. This attempt never entered a log: nothing was written and nothing will be, except by an earlier attempt with the
     * same id that ended as {@link Unknown}.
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
     * No leader is known yet, or this node cannot pass the command on, because it is overloaded, closed or has failed. This attempt wrote nothing.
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
     * The command entered a log, but its outcome was not observed in time. Query it later with {@code NodeTable.outcomeOf}, or retry with the
     * same id.
     *
     * @param message what was observed
     * @param forgotten whether the outcome can no longer be determined, because too many commands have followed since the id was created.
     *     This attempt was not executed, and another one with the same id will not be either: check whether the intended change is present,
     *     and if not, repeat the command with a new id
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
