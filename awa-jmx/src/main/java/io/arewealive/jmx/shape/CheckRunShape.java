package io.arewealive.jmx.shape;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckRun;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;

/** The progress of a check run, as open data. */
public final class CheckRunShape {

    private static final String RESULTS = "results";

    /** The composite type. */
    public static final Shape<CheckRun> SHAPE = Shape.<CheckRun>named("CheckRun", CheckRun.COLUMNS.description())
            .with(Field.text("id", CheckRun.COLUMNS.column("id").description(), CheckRun::id))
            .with(Field.texts("waiting", CheckRun.COLUMNS.column("waiting").description(), CheckRun::waiting))
            .with(Field.rows(
                    RESULTS,
                    "The results, in the order in which they arrived.",
                    Shape.of(CheckResult.COLUMNS),
                    CheckRun::results))
            .build();

    private CheckRunShape() {}

    /** Converts open data back to a {@link CheckRun}. */
    public static CheckRun read(Row row) {
        return new CheckRun(row.text("id"), row.texts("waiting"), row.rows(RESULTS, CheckResult.COLUMNS));
    }
}
