package io.arewealive.snmp.mib;

import io.arewealive.check.CheckStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaCheckTable}. */
final class CheckColumns {

    private CheckColumns() {}

    static Table<CheckStatus> table() {
        return new Table<>(
                8,
                "awaCheck",
                CheckStatus.COLUMNS.description(),
                "The latest results of all scheduled checks on all nodes.",
                "Number of the check on its node: 31 bits of the CRC-32 of both names, separated by a slash; identical"
                        + " on all agents and stable for these names.",
                List.of(
                        Leaf.of(2, "awaCheckName", column("name")),
                        Leaf.of(3, "awaCheckNode", column("node")),
                        Leaf.of(4, "awaCheckType", column("type")),
                        Leaf.of(5, "awaCheckCode", column("code")),
                        Leaf.of(6, "awaCheckState", column("state")),
                        Leaf.of(7, "awaCheckSince", column("since")),
                        Leaf.of(8, "awaCheckPrevious", column("previous")),
                        Leaf.of(9, "awaCheckProblem", column("problem")),
                        Leaf.of(10, "awaCheckCause", column("cause"))),
                View::checks);
    }

    private static Column<CheckStatus> column(String name) {
        return CheckStatus.COLUMNS.column(name);
    }
}
