package io.arewealive.jmx.shape;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Outcome.NoLeader;
import io.arewealive.command.Outcome.NoQuorum;
import io.arewealive.command.Outcome.Pending;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.command.Outcome.Unknown;
import io.arewealive.command.Refusal;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;

/** The outcome of a command of any type, as open data. */
public final class OutcomeShape {

    /** The composite type. */
    public static final Shape<Outcome> SHAPE = Shape.<Outcome>named("Outcome", "The outcome of a command.")
            .with(Field.text(
                    "outcome",
                    "Outcome: done, pending (accepted, but not completed yet), refused, no-quorum or no-leader (nothing"
                            + " was written, try again), or unknown (query it later with fateOf).",
                    Outcome::word))
            .with(Field.text(
                    "commandId",
                    "Id of the command; a retry with the same id is applied at most once.",
                    outcome -> outcome.commandId().toString()))
            .with(Field.number(
                    "number",
                    "changes",
                    "If the outcome is done: the number of the change, which is the node table version,"
                            + " the key-value store revision, or the log index of a noop. If the command was"
                            + " refused because of a key's value: the revision at which the key was last written."
                            + " If it was refused for another reason: 0. Otherwise -1.",
                    OutcomeShape::number))
            .with(Field.number(
                    "lease",
                    "lease number",
                    "The lease that was granted or renewed, which is also a fencing token, or the lease that the value"
                            + " is bound to; 0 for none.",
                    outcome -> outcome instanceof Done done ? done.lease() : 0))
            .with(Field.flag(
                    "already",
                    "Whether an earlier attempt with the same id had already been applied.",
                    outcome -> outcome instanceof Done done && done.already()))
            .with(Field.number(
                    "copies",
                    "nodes",
                    "Number of disks that are known to hold the change, or -1 unless the outcome is"
                            + " done. The number is 1 only in a cluster with one voter, when no other node"
                            + " confirmed the change in time.",
                    outcome -> outcome instanceof Done done ? done.copies() : Field.UNKNOWN))
            .with(Field.text(
                    "reason",
                    "Machine-readable reason for the refusal, for example name-taken, no-match or full;"
                            + " empty if the command was not refused.",
                    outcome -> outcome instanceof Refused refused ? Words.of(refused.reason()) : ""))
            .with(Field.flag(
                    "forgotten",
                    "If the outcome is unknown: whether it can no longer be determined. In that case,"
                            + " check whether the change is present, because a retry with the same id has no"
                            + " effect.",
                    outcome -> outcome instanceof Unknown unknown && unknown.forgotten()))
            .with(Field.text(
                    "message",
                    "Why the command was not executed, and what to do next; empty if it was" + " executed.",
                    Outcome::message))
            .build();

    private OutcomeShape() {}

    /** Converts open data back to an {@link Outcome}. */
    public static Outcome read(Row row) {
        var id = CommandId.parse(row.text("commandId"));
        long number = row.number("number");
        var message = row.text("message");
        return switch (row.text("outcome")) {
            case "done" -> new Done(id, number, row.number("lease"), row.flag("already"), (int) row.number("copies"));
            case "pending" -> new Pending(id, message);
            case "refused" ->
                new Refused(id, Words.parse(Refusal.class, "reason", row.text("reason")), number, message);
            case "no-quorum" -> new NoQuorum(id, message);
            case "no-leader" -> new NoLeader(id, message);
            default -> new Unknown(id, message, row.flag("forgotten"));
        };
    }

    private static long number(Outcome outcome) {
        if (outcome instanceof Done done) {
            return done.number();
        }
        return outcome instanceof Refused refused ? refused.revision() : Field.UNKNOWN;
    }
}
