package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.open.Shape;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;

/** The status of the replicated log as observed by one node, as open data. */
public final class LogStatusShape {

    /** The composite type. */
    public static final Shape<LogPicture> SHAPE = Shape.<LogPicture>named(
                    LogStatus.COLUMNS.name(), LogStatus.COLUMNS.description())
            .with(LogStatus.COLUMNS, LogPicture::status)
            .with(Field.madeRows(
                    "members",
                    "All nodes in the node table with their role in the log, by name.",
                    Shapes.LOG_MEMBER,
                    shown -> shown.rows().get()))
            .build();

    private LogStatusShape() {}

    /** Converts open data back to a {@link LogStatus}. */
    public static LogStatus read(Row row) {
        return row.read(LogStatus.COLUMNS).with(row.rows("members", LogMember.COLUMNS));
    }
}
