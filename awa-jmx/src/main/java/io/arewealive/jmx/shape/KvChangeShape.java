package io.arewealive.jmx.shape;

import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChange.Cause;
import java.util.Optional;

/** A change of a key, as open data. */
public final class KvChangeShape {

    /** The composite type. */
    public static final Shape<KvChange> SHAPE = Shape.<KvChange>named("KeyChange", "A change of a key.")
            .with(Field.number("revision", "changes", "Revision of the store after this change.", KvChange::revision))
            .with(Field.text("key", "The changed key.", KvChange::key))
            .with(Field.flag(
                    "present",
                    "Whether the key exists after the change; false if it was removed.",
                    change -> change.value().isPresent()))
            .with(KvValues.text(KvChange::value))
            .with(KvValues.isText(KvChange::value))
            .with(KvValues.bytes(KvChange::value))
            .with(Field.number("lease", "lease number", "Lease that the key is bound to; 0 for none.", KvChange::lease))
            .with(Field.text(
                    "cause",
                    "Cause of the change: set, unset, lease-revoked or lease-expired.",
                    change -> Words.of(change.cause())))
            .with(Field.text("author", "Who requested the change; empty if a lease expired.", KvChange::author))
            .with(Field.text(
                    "time",
                    "When the leader accepted the change, by the leader's clock, in ISO-8601 UTC.",
                    change -> change.time().toString()))
            .build();

    private KvChangeShape() {}

    /** Converts open data back to a {@link KvChange}. */
    public static KvChange read(Row row) {
        return new KvChange(
                row.number("revision"),
                row.text("key"),
                row.flag("present") ? Optional.of(KvValues.read(row)) : Optional.empty(),
                row.number("lease"),
                Words.parse(Cause.class, "cause", row.text("cause")),
                row.text("author"),
                row.time("time"));
    }
}
