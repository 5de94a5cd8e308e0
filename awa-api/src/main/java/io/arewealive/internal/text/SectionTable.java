package io.arewealive.internal.text;

import io.arewealive.status.Section;
import java.util.List;

/** Formats a section of the status as a human-readable table. */
public final class SectionTable {

    private SectionTable() {}

    /** Returns the headings and one line per row. */
    public static <T> List<String> lines(Section<T> section, List<T> rows, boolean colours) {
        return TextTable.of(section.columns(), section.shown(rows), rows).lines(colours);
    }
}
