package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Column;
import io.arewealive.node.NodeChange;
import java.util.List;

/** Defines {@code awaNodeChangeTable}. */
final class ChangeColumns {

    private ChangeColumns() {}

    static Table<NodeChange> table() {
        return new Table<>(
                3,
                "awaNodeChange",
                NodeChange.COLUMNS.description(),
                "The newest changes of the node table, at most 1000.",
                "Version of the node table after this change.",
                List.of(
                        Leaf.of(2, "awaNodeChangeVersion", Syntax.COUNTER, column("version")),
                        Leaf.of(3, "awaNodeChangeAction", Description.CHANGE_ACTION.words(), column("action")),
                        Leaf.of(4, "awaNodeChangeNodeId", column("nodeId")),
                        Leaf.of(5, "awaNodeChangeName", column("name")),
                        Leaf.of(6, "awaNodeChangeHost", column("host")),
                        Leaf.of(7, "awaNodeChangePort", Syntax.PORT, column("port")),
                        Leaf.of(8, "awaNodeChangeTime", column("time")),
                        Leaf.of(9, "awaNodeChangeAuthor", column("author")),
                        Leaf.of(10, "awaNodeChangeCommand", column("commandId"))),
                View::changes);
    }

    private static Column<NodeChange> column(String name) {
        return NodeChange.COLUMNS.column(name);
    }
}
