package io.arewealive.jconsole;

import java.util.List;
import java.util.function.Function;

/** The title and the cells of one table in the tab, and the tone of each row. */
record Table(String title, List<String> columns, List<List<String>> rows, List<Tone> tones) {

    private static final int MAX_ROWS = 500;

    /** Creates a table. If there are too many rows, the title says how many of them the table contains. */
    static Table of(
            String title,
            List<String> columns,
            List<Items> rows,
            Function<Items, List<String>> cells,
            Function<Items, Tone> tone) {
        return new Table(
                rows.size() > MAX_ROWS ? title + ", first " + MAX_ROWS + " of " + rows.size() : title,
                columns,
                rows.stream().limit(MAX_ROWS).map(cells).toList(),
                rows.stream().limit(MAX_ROWS).map(tone).toList());
    }
}
