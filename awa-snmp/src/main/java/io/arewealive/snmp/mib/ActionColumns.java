package io.arewealive.snmp.mib;

import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaActionTable}. */
final class ActionColumns {

    private ActionColumns() {}

    static Table<ActionStatus> table() {
        return new Table<>(
                10,
                "awaAction",
                ActionStatus.COLUMNS.description(),
                "The pending and failed actions on services and instances.",
                "Number of the action; later actions have greater numbers.",
                List.of(
                        Leaf.of(2, "awaActionVerb", column("action")),
                        Leaf.of(3, "awaActionLevel", column("level")),
                        Leaf.of(4, "awaActionName", column("name")),
                        Leaf.of(5, "awaActionState", Description.ACTION_STATE.words(), column("state")),
                        Leaf.of(6, "awaActionSince", column("since")),
                        Leaf.of(7, "awaActionNode", column("node")),
                        Leaf.of(8, "awaActionAuthor", column("author")),
                        Leaf.of(9, "awaActionProblem", column("problem"))),
                View::actions);
    }

    private static Column<ActionStatus> column(String name) {
        return ActionStatus.COLUMNS.column(name);
    }
}
