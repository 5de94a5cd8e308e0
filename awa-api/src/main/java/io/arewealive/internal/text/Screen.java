package io.arewealive.internal.text;

import java.util.List;

/**
 * The size of the screen that a text is formatted for.
 *
 * @param rows the number of lines
 * @param columns the number of characters per line
 */
public record Screen(int rows, int columns) {

    /** No limits, for output to a file or a program. */
    public static final Screen NONE = new Screen(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /**
     * A terminal that scrolls, so that the number of lines is unlimited. Its width is assumed to be the minimum of 80
     * columns.
     */
    public static final Screen SCROLLING = new Screen(Integer.MAX_VALUE, 80);

    /** Returns whether the number of lines is limited. */
    boolean isFixed() {
        return rows != Integer.MAX_VALUE;
    }

    /** Returns the number of rows that the lines occupy when the terminal wraps them. */
    int height(List<String> lines) {
        return lines.stream()
                .mapToInt(line -> 1 + Math.max(0, line.length() - 1) / columns)
                .sum();
    }

    /** Returns the line, or two lines if it is too long and can be broken at a semicolon. */
    List<String> broken(String line) {
        int end = line.length() <= columns ? -1 : line.lastIndexOf("; ", columns - 1);
        return end < 0 ? List.of(line) : List.of(line.substring(0, end + 1), "  " + line.substring(end + 2));
    }
}
