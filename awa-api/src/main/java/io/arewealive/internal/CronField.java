package io.arewealive.internal;

import io.arewealive.internal.show.Words;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields of a cron expression, and their values, ranges and steps. */
enum CronField {
    SECOND(0, 59, ""),
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY(1, 31, ""),
    MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    /** Sunday is both 0 and 7. */
    WEEKDAY(0, 7, "MON TUE WED THU FRI SAT SUN");

    /**
     * Matches a value or range with an optional step. Additional steps and trailing hyphens are ignored, because stored
     * jobs may contain them.
     */
    private static final Pattern RANGE =
            Pattern.compile("(?:\\*|(?=/)|([+\\w]+)(?:-([+\\w]+))?)(?:/(\\+?\\d{1,9})(?:/.*)?)?-*");

    private final int min;
    private final int max;
    private final String names;

    CronField(int min, int max, String names) {
        this.min = min;
        this.max = max;
        this.names = names;
    }

    /**
     * Returns the values of a comma-separated list of ranges. In the day, month and weekday fields, a range may wrap
     * around, as in {@code FRI-MON}.
     */
    BitSet parse(String list) {
        var values = new BitSet();
        for (String part : list.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                throw invalid(part, "is not a value, a range or a step");
            }
            int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            int first = range.group(1) == null ? min : value(range.group(1));
            int openEnd = range.group(1) == null || range.group(3) != null ? max : first;
            int last = range.group(2) == null ? openEnd : value(range.group(2));
            if (step == 0 || (first > last && compareTo(DAY) < 0)) {
                throw invalid(part, step == 0 ? "has a step of 0" : "ends before it begins");
            }
            for (int each = first; each <= (first > last ? last + max : last); each += step) {
                values.set(each > max ? each - max : each);
            }
        }
        return values;
    }

    int value(String word) {
        int named = List.of(names.split(" ", -1)).indexOf(word);
        if (named >= 0) {
            return named + 1;
        }
        int number = word.matches("\\+?0*\\d{1,2}") ? Integer.parseInt(word) : -1;
        if (number < min || number > max) {
            throw invalid(word, "must lie between " + min + " and " + max);
        }
        return number;
    }

    private IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException("the " + Words.of(this) + " \"" + text + "\" " + reason);
    }
}
