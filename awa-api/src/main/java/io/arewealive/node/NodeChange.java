package io.arewealive.node;

import io.arewealive.command.CommandId;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.ColumnValues;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A numbered change of the node table. Versions count 1, 2, 3 without gaps and are the same on every node.
 *
 * @param version the version of the table after this change
 * @param action the type of the change
 * @param nodeId the node that was changed
 * @param data the entry after the change; empty for {@link Action#DELETE}
 * @param commandId the id of the command that caused it
 * @param time when the leader accepted it, by the leader's clock
 * @param author who requested it, for example {@code node:web-1} or {@code operator:alice}
 * @param crc CRC-32C of the encoded change without this field
 * @param previousHash the hash of the change list up to {@code version - 1}
 * @param hash the hash of the change list up to {@code version}
 */
public record NodeChange(
        long version,
        Action action,
        NodeId nodeId,
        Optional<Node> data,
        CommandId commandId,
        Instant time,
        String author,
        int crc,
        ChangeHash previousHash,
        ChangeHash hash) {

    /**
     * The columns of this record, followed by the columns of the changed entry.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<NodeChange> COLUMNS =
            new Columns<>("NodeChange", "One numbered change of the node table.", columns(), NodeChange::read);

    private static List<Column<NodeChange>> columns() {
        List<Column<NodeChange>> all = new ArrayList<>(List.of(
                Column.number(
                        "version",
                        "changes",
                        "Version of the node table after this change: 1, 2, 3 without gaps.",
                        NodeChange::version),
                Column.text(
                        "action",
                        "Type of the change: CREATE, UPDATE or DELETE.",
                        change -> change.action().name()),
                Column.text(
                        "nodeId",
                        "Id of the changed node, a UUID.",
                        change -> change.nodeId().toString()),
                Column.text(
                        "commandId",
                        "Id of the command that caused the change, a UUID.",
                        change -> change.commandId().toString()),
                Column.time("time", "When the leader accepted the change, by the leader's clock.", NodeChange::time),
                Column.text("author", "Who requested the change, for example operator (alice).", NodeChange::author),
                Column.text(
                        "crc",
                        "CRC-32C of the encoded change, 8 hex digits.",
                        change -> HexFormat.of().toHexDigits(change.crc())),
                Column.text(
                        "previousHash",
                        "Hash of the change list before this change.",
                        change -> change.previousHash().toString()),
                Column.text(
                        "hash",
                        "Hash of the change list up to this change.",
                        change -> change.hash().toString())));
        Node.COLUMNS.all().stream()
                .filter(column -> !column.name().equals("id"))
                .map(NodeChange::afterChange)
                .forEach(all::add);
        return all;
    }

    private static Column<NodeChange> afterChange(Column<Node> column) {
        return new Column<>(
                column.name(),
                column.kind(),
                column.unit(),
                column.description() + " Value after the change; missing if the node was deleted.",
                true,
                change -> change.data().flatMap(column::read));
    }

    private static NodeChange read(ColumnValues row) {
        String id = row.text("nodeId");
        var action = Action.valueOf(row.text("action"));
        ColumnValues data = column -> column.equals("id") ? Optional.of(id) : row.find(column);
        return new NodeChange(
                row.number("version"),
                action,
                NodeId.parse(id),
                action == Action.DELETE ? Optional.empty() : Optional.of(Node.COLUMNS.read(data)),
                CommandId.parse(row.text("commandId")),
                row.time("time"),
                row.text("author"),
                HexFormat.fromHexDigits(row.text("crc")),
                ChangeHash.parse(row.text("previousHash")),
                ChangeHash.parse(row.text("hash")));
    }

    /** The types of changes. */
    public enum Action {
        /** A node was added. */
        CREATE,
        /** A node was modified. */
        UPDATE,
        /** A node was removed. */
        DELETE
    }
}
