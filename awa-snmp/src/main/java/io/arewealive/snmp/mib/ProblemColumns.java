package io.arewealive.snmp.mib;

import io.arewealive.show.Column;
import io.arewealive.status.Problem;
import java.util.List;

/** {@code awaProblemTable}. */
final class ProblemColumns {

    private ProblemColumns() {}

    static Table<Problem> table() {
        return new Table<>(
                12,
                "awaProblem",
                Problem.COLUMNS.description(),
                "The problems in the status of the reporting node.",
                "Position of the problem, from 1 for the most severe one. It changes when problems come and go.",
                List.of(
                        Leaf.of(2, "awaProblemCode", column("code")),
                        Leaf.of(3, "awaProblemSeverity", Description.SEVERITY.words(), column("severity")),
                        Leaf.of(4, "awaProblemSubject", column("subject")),
                        Leaf.of(5, "awaProblemMessage", column("message")),
                        Leaf.of(6, "awaProblemRemedy", column("remedy"))),
                view -> Rows.numbered(view.status().problems()));
    }

    private static Column<Problem> column(String name) {
        return Problem.COLUMNS.column(name);
    }
}
