package io.arewealive.core.consensus;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import java.util.Optional;

/**
 * The result of applying a command: the same on every node, and recorded with the command's id.
 *
 * @param code the kind of result
 * @param number the version of the node table, or the revision of the key-value store or of one of its keys
 * @param lease the lease that a write to the key-value store granted, renewed or used; otherwise 0
 * @param message why the command was not executed; empty if it was
 */
public record CommandResult(Code code, long number, long lease, String message) {

    private static final int MAX_TEXT = 4096;
    private static final Code[] CODES = Code.values();

    /** The kind of result. Snapshots and messages contain the ordinal: add new constants at the end. */
    public enum Code {
        /** The command was executed. */
        DONE,
        /** Another node has this name. */
        NAME_TAKEN,
        /** No node has this id or name. */
        NO_SUCH_NODE,
        /** The node is alive. */
        NODE_IS_LIVE,
        /** The id was retired and cannot be used again. */
        ID_RETIRED,
        /** A value is invalid. */
        INVALID,
        /** The node table is full. */
        LIMIT,
        /** The key has that value already. */
        ALREADY_SET,
        /** The condition is not met. */
        NO_MATCH,
        /** The key does not exist. */
        KEY_MISSING,
        /** The key-value store is full. */
        FULL,
        /** The lease does not exist. */
        LEASE_GONE,
        /** The maximum number of leases has been reached. */
        TOO_MANY_LEASES,
        /**
         * An earlier attempt may have been applied, but its outcome is no longer known. This attempt was not applied.
         */
        FORGOTTEN
    }

    /** Creates the result of an executed command, with the resulting version or revision. */
    public static CommandResult done(long number) {
        return new CommandResult(Code.DONE, number, 0, "");
    }

    /** Creates the result of a command that was not executed. */
    public static CommandResult not(Code code, long number, String message) {
        return new CommandResult(code, number, 0, message);
    }

    /** Creates the result of a refused command. */
    public static CommandResult refused(Refusal reason, long number, String message) {
        return not(Code.valueOf(reason.name()), number, message);
    }

    /**
     * Converts a client outcome back to a command result. Returns empty if the cluster did not decide the command, or
     * if it is unknown whether it did.
     *
     * @see #outcome
     */
    public static Optional<CommandResult> of(Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            return Optional.of(new CommandResult(Code.DONE, done.number(), done.lease(), ""));
        } else if (outcome instanceof Outcome.Refused refused) {
            return Optional.of(refused(refused.reason(), refused.revision(), refused.message()));
        }
        return outcome instanceof Outcome.Unknown unknown && unknown.forgotten()
                ? Optional.of(not(Code.FORGOTTEN, 0, unknown.message()))
                : Optional.empty();
    }

    /**
     * Converts this result to the outcome for the client that submitted the command with this id.
     *
     * @param already true if the result comes from an earlier attempt
     */
    public Outcome outcome(CommandId id, boolean already) {
        return switch (code) {
            case DONE -> new Outcome.Done(id, number, lease, already, 1);
            case FORGOTTEN -> new Outcome.Unknown(id, message, true);
            case ALREADY_SET, NO_MATCH -> new Outcome.Refused(id, Refusal.valueOf(code.name()), number, message);
            default -> new Outcome.Refused(id, Refusal.valueOf(code.name()), message);
        };
    }

    /** Returns whether the command was executed. */
    public boolean isDone() {
        return code == Code.DONE;
    }

    /** Writes the binary form. */
    @SuppressWarnings("EnumOrdinal") // the ordinal is part of the format
    public void write(WireWriter out) {
        out.u8(code.ordinal()).i64(number).i64(lease).text(message, MAX_TEXT);
    }

    /** Reads the binary form. */
    public static CommandResult read(WireReader in) {
        return new CommandResult(in.constant(CODES), in.i64(), in.i64(), in.text(MAX_TEXT));
    }
}
