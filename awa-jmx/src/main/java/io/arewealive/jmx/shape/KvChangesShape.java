package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvChanges.Changes;
import io.arewealive.kv.KvChanges.Compacted;
import java.util.List;

/** The changes of keys after a revision, as open data. */
public final class KvChangesShape {

    /** The composite type. */
    public static final Shape<KvChanges> SHAPE = Shape.<KvChanges>named(
                    "KeyChanges",
                    "The changes of keys after a revision, or the information that they are no longer" + " stored.")
            .with(Field.text(
                    "kind",
                    "Type of the result: changes, or compacted if this node no longer has the changes since the"
                            + " requested revision.",
                    answer -> answer instanceof Compacted ? "compacted" : "changes"))
            .with(Field.number(
                    "revision",
                    "changes",
                    "Revision to pass to the next call. Changes up to this revision have been examined,"
                            + " or are not available on this node.",
                    KvChanges::revision))
            .with(Field.number(
                    "floor",
                    "changes",
                    "Oldest revision from which changes are available; -1 unless compacted.",
                    answer -> answer instanceof Compacted compacted ? compacted.floor() : Field.UNKNOWN))
            .with(Field.rows(
                    "changes",
                    "The changes in ascending order, without gaps; empty if compacted.",
                    KvChangeShape.SHAPE,
                    answer -> answer instanceof Changes some ? some.changes() : List.of()))
            .build();

    private KvChangesShape() {}

    /** Converts open data back to {@link KvChanges}. */
    public static KvChanges read(Row row) {
        if (row.text("kind").equals("compacted")) {
            return new Compacted(row.number("revision"), row.number("floor"));
        }
        return new Changes(
                row.number("revision"),
                row.rows("changes").stream().map(KvChangeShape::read).toList());
    }
}
