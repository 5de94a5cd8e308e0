package io.arewealive.internal.text;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats text in aligned columns, with or without colors. Not thread-safe. */
public final class TextTable {

    /** Shown for unknown values. */
    static final String UNKNOWN = "-";

    private static final String GAP = "  ";

    private final List<List<Cell>> rows = new ArrayList<>();
    private final List<Integer> widths = new ArrayList<>();

    /** Creates a table with these headings. */
    public TextTable(String... headings) {
        row(Arrays.stream(headings).map(heading -> new Cell(heading, Ink.BOLD)).toList());
    }

    /** Creates a table that shows these columns of the rows, with their names as headings. */
    public static <T> TextTable of(Columns<T> columns, List<String> names, List<T> rows) {
        var table = new TextTable(names.stream()
                .map(name -> name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
                .toArray(String[]::new));
        List<Column<T>> shown = names.stream().map(columns::column).toList();
        rows.forEach(row ->
                table.row(shown.stream().map(column -> Cell.of(column, row)).toList()));
        return table;
    }

    /**
     * A cell of a table.
     *
     * @param text a single line
     * @param ink its style
     */
    public record Cell(String text, Ink ink) {

        /** Replaces control characters, which could control the terminal. */
        public Cell {
            text = Printable.of(text);
        }

        /** Creates a cell in the default color. */
        public static Cell of(String text) {
            return new Cell(text, Ink.PLAIN);
        }

        /** Creates a cell with the value of a column; a dash if the value is unknown. */
        public static <T> Cell of(Column<T> column, T row) {
            return of(column.read(row).map(Cell::words).orElse(UNKNOWN));
        }

        private static String words(Object value) {
            if (value instanceof Collection<?> several) {
                return several.stream().map(Object::toString).collect(Collectors.joining(", "));
            }
            return value instanceof Instant time ? time(time) : value.toString();
        }
    }

    /** Adds a row of cells in the default color. */
    public TextTable row(String... cells) {
        return row(Arrays.stream(cells).map(Cell::of).toList());
    }

    /** Adds a row. */
    public TextTable row(List<Cell> cells) {
        for (int i = 0; i < cells.size(); i++) {
            int width = width(cells.get(i).text());
            if (i == widths.size()) {
                widths.add(width);
            } else {
                widths.set(i, Math.max(widths.get(i), width));
            }
        }
        rows.add(List.copyOf(cells));
        return this;
    }

    /** Returns the headings and the rows as lines without trailing spaces. */
    public List<String> lines(boolean colours) {
        return lines(colours, Integer.MAX_VALUE);
    }

    /** Like {@link #lines(boolean)}, but truncates each line to this width. */
    List<String> lines(boolean colours, int width) {
        return rows.stream().map(row -> line(row, colours, width)).toList();
    }

    private String line(List<Cell> row, boolean colours, int width) {
        int last = row.size() - 1;
        while (last > 0 && row.get(last).text().isEmpty()) {
            last--;
        }
        var line = new StringBuilder();
        int left = width;
        for (int i = 0; i <= last && left > 0; i++) {
            Cell cell = row.get(i);
            line.append(cell.ink().write(cut(cell.text(), left), colours));
            if (i < last) {
                line.append(" ".repeat(widths.get(i) - width(cell.text()))).append(GAP);
            }
            left -= widths.get(i) + GAP.length();
        }
        return line.toString().stripTrailing();
    }

    /** Formats a time with a resolution of seconds. */
    static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String cut(String text, int width) {
        return width(text) <= width ? text : text.substring(0, text.offsetByCodePoints(0, width - 1)) + "…";
    }

    private static int width(String text) {
        return text.codePointCount(0, text.length());
    }
}
