package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Column;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.List;

/** Defines {@code awaProblemTable} and {@code awaCodeTable}. */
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
                View::problems);
    }

    static Table<ProblemCode> codes() {
        Rows<ProblemCode> rows = Rows.numbered(List.of(ProblemCode.values()));
        return new Table<>(
                13,
                "awaCode",
                "A kind of problem.",
                "All codes of problems that the reporting node knows, so that a console can prepare an alarm for each.",
                "Position of the code, from 1.",
                List.of(Leaf.of(
                        2, "awaCodeName", Syntax.TEXT, "", "The code, as in awaProblemCode.", ProblemCode::word)),
                view -> rows);
    }

    private static Column<Problem> column(String name) {
        return Problem.COLUMNS.column(name);
    }
}
