package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;
import io.arewealive.log.BackupOutcome;
import io.arewealive.log.BackupOutcome.NoQuorum;
import io.arewealive.log.BackupOutcome.NotNow;
import io.arewealive.log.BackupOutcome.Ready;
import io.arewealive.log.SnapshotOutcome;
import java.util.function.Function;

/** The outcomes of snapshot and backup requests, as open data. */
public final class LogOutcomeShapes {

    /** The composite type of the outcome of a snapshot request. */
    public static final Shape<SnapshotOutcome> SNAPSHOT = Shape.<SnapshotOutcome>named(
                    "SnapshotOutcome", "The outcome of a snapshot request.")
            .with(Field.number(
                    "index", "index", "Last log entry in the newest durable snapshot.", SnapshotOutcome::index))
            .with(Field.text(
                    "problem", "Why no new snapshot was written; empty if one was written.", SnapshotOutcome::problem))
            .build();

    /** The composite type of the outcome of a backup request. */
    public static final Shape<BackupOutcome> BACKUP = Shape.<BackupOutcome>named(
                    "BackupOutcome", "The outcome of a backup request.")
            .with(Field.text(
                    "outcome",
                    "Outcome: ready, no-quorum or not-now.",
                    outcome ->
                            outcome instanceof Ready ? "ready" : outcome instanceof NoQuorum ? "no-quorum" : "not-now"))
            .with(Field.text("id", "Id of the backup; empty unless ready.", outcome -> ready(outcome, Ready::id, "")))
            .with(Field.number(
                    "bytes",
                    "bytes",
                    "Size of the backup; -1 unless ready.",
                    outcome -> ready(outcome, Ready::bytes, -1L)))
            .with(Field.number(
                    "index",
                    "index",
                    "Last log entry in the backup; -1 unless ready.",
                    outcome -> ready(outcome, Ready::index, -1L)))
            .with(Field.number(
                    "version",
                    "changes",
                    "Version of the node table in the backup; -1 unless ready.",
                    outcome -> ready(outcome, Ready::version, -1L)))
            .with(Field.number(
                    "revision",
                    "changes",
                    "Revision of the key-value store in the backup; -1 unless ready.",
                    outcome -> ready(outcome, Ready::revision, -1L)))
            .with(Field.text("message", "Why there is no backup; empty if ready.", LogOutcomeShapes::message))
            .build();

    private LogOutcomeShapes() {}

    private static <V> V ready(BackupOutcome outcome, Function<Ready, V> field, V otherwise) {
        return outcome instanceof Ready ready ? field.apply(ready) : otherwise;
    }

    private static String message(BackupOutcome outcome) {
        if (outcome instanceof NoQuorum none) {
            return none.message();
        }
        return outcome instanceof NotNow later ? later.message() : "";
    }

    /** Converts open data back to a {@link BackupOutcome}. */
    public static BackupOutcome readBackup(Row row) {
        return switch (row.text("outcome")) {
            case "ready" ->
                new Ready(
                        row.text("id"),
                        row.number("bytes"),
                        row.number("index"),
                        row.number("version"),
                        row.number("revision"));
            case "no-quorum" -> new NoQuorum(row.text("message"));
            default -> new NotNow(row.text("message"));
        };
    }

    /** Converts open data back to a {@link SnapshotOutcome}. */
    public static SnapshotOutcome readSnapshot(Row row) {
        return new SnapshotOutcome(row.number("index"), row.text("problem"));
    }
}
