package io.arewealive.jmx.shape;

import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.open.Once;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import java.util.List;
import javax.management.openmbean.CompositeData;

/**
 * The status of the log with derived views, which are created on first use. Thread-safe.
 *
 * @param status the status itself
 * @param rows the members as open data
 * @param lineList the members as text lines
 */
public record LogPicture(LogStatus status, Once<CompositeData[]> rows, Once<List<String>> lineList) {

    private static final List<String> VISIBLE_COLUMNS =
            List.of("name", "role", "state", "votes", "witness", "match", "lag");

    /** Creates a view of a status. */
    public static LogPicture of(LogStatus status) {
        return new LogPicture(
                status, new Once<>(() -> Shapes.LOG_MEMBER.rows(status.members())), new Once<>(() -> lines(status)));
    }

    /** Returns a copy with a newer status. The derived views are reused if the member list is still the same object. */
    @SuppressWarnings("ReferenceEquality") // identity is enough, because only publishing replaces the list
    public LogPicture with(LogStatus newer) {
        return newer.members() == status.members() ? new LogPicture(newer, rows, lineList) : of(newer);
    }

    /** Returns the members as a text table. */
    public List<String> lines() {
        return lineList.get();
    }

    private static List<String> lines(LogStatus status) {
        return TextTable.of(LogMember.COLUMNS, VISIBLE_COLUMNS, status.members())
                .lines(false);
    }
}
