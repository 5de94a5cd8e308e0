package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.ChangesSince.Changes;
import io.arewealive.node.ChangesSince.Snapshot;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import java.util.List;
import java.util.Optional;

/** The changes of the node table after a version, as open data. */
public final class ChangesSinceShape {

    /** The composite type. */
    public static final Shape<ChangesSince> SHAPE = Shape.<ChangesSince>named(
                    "ChangesSince",
                    "The changes after a version, or the complete table if those changes are no longer stored.")
            .with(Field.text(
                    "kind",
                    "Type of the result: changes, or snapshot if the changes after the requested"
                            + " version have been compacted.",
                    answer -> snapshot(answer).isPresent() ? "snapshot" : "changes"))
            .with(Field.number(
                    "version", "changes", "Version of the table that returned the result.", ChangesSince::version))
            .with(Field.number(
                    "floor",
                    "changes",
                    "Oldest version from which changes are available; -1 unless this is a snapshot.",
                    answer -> snapshot(answer).map(Snapshot::floor).orElse(Field.UNKNOWN)))
            .with(Field.maybeText(
                    "hash",
                    "Hash of the change list at this version; empty unless this is a snapshot.",
                    answer -> snapshot(answer).map(Snapshot::hash)))
            .with(Field.rows(
                    "changes",
                    "The changes in ascending order, without gaps; empty in a snapshot.",
                    Shapes.NODE_CHANGE,
                    answer -> answer instanceof Changes some ? some.changes() : List.of()))
            .with(Field.rows(
                    "nodes",
                    "All nodes of the table; empty unless this is a snapshot.",
                    Shapes.NODE,
                    answer -> snapshot(answer).map(Snapshot::nodes).orElse(List.of())))
            .build();

    private ChangesSinceShape() {}

    /** Converts open data back to a {@link ChangesSince}. */
    public static ChangesSince read(Row row) {
        if (row.text("kind").equals("snapshot")) {
            return new Snapshot(
                    row.number("version"),
                    row.number("floor"),
                    ChangeHash.parse(row.text("hash")),
                    row.rows("nodes", Node.COLUMNS));
        }
        return new Changes(row.number("version"), row.rows("changes", NodeChange.COLUMNS));
    }

    private static Optional<Snapshot> snapshot(ChangesSince answer) {
        return answer instanceof Snapshot snapshot ? Optional.of(snapshot) : Optional.empty();
    }
}
