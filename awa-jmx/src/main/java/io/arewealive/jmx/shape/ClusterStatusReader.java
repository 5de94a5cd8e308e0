package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Row;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;

/** Reads the {@link ClusterStatusShape}. It is a separate class, so that a client need not build the open types. */
public final class ClusterStatusReader {

    private ClusterStatusReader() {}

    /** Converts open data back to a {@link ClusterStatus}. */
    public static ClusterStatus read(Row row) {
        Sections sections = Sections.EMPTY;
        for (Section<?> section : Section.ALL) {
            sections = read(row, section, sections);
        }
        return row.read(ClusterStatus.COLUMNS)
                .with(row.rows("nodes", NodeStatus.COLUMNS), row.rows("problems", Problem.COLUMNS))
                .with(sections);
    }

    private static <T> Sections read(Row row, Section<T> section, Sections before) {
        return row.has(section.name()) ? before.with(section, row.rows(section.name(), section.columns())) : before;
    }
}
