package io.arewealive.test;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The local times that match a cron expression: five fields as in a crontab, or six as in Spring. */
final class CronExpression {

    private static final Map<String, String> MACROS = Map.of(
            "@YEARLY", "0 0 0 1 1 *",
            "@ANNUALLY", "0 0 0 1 1 *",
            "@MONTHLY", "0 0 0 1 * *",
            "@WEEKLY", "0 0 0 * * 0",
            "@DAILY", "0 0 0 * * *",
            "@MIDNIGHT", "0 0 0 * * *",
            "@HOURLY", "0 0 * * * *");
    private static final List<String> MONTHS =
            List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
    private static final List<String> WEEKDAYS = List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN");
    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");
    private static final Pattern RELATIVE_DAY = Pattern.compile("\\b(L|LW|\\d+[LW]|[A-Z]{3}L)\\b|#");

    /** Every date that exists falls on every weekday within so many years. */
    private static final int MAX_YEARS = 40;

    private final String text;
    private final BitSet seconds;
    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    private final boolean isLastDay;
    private final boolean needsBothDays;
    private final boolean keepsInterval;

    CronExpression(String text) {
        this.text = text;
        String upperCase = text.strip().toUpperCase(Locale.ROOT);
        String expanded = MACROS.getOrDefault(upperCase, upperCase);
        boolean isCrontab = expanded.split("\\s+", -1).length == 5;
        String[] fields = (isCrontab ? "0 " + expanded : expanded).split("\\s+", -1);
        if (fields.length != 6) {
            throw invalid(
                    "it must have five fields (minute, hour, day, month and weekday), or six with the second first");
        }
        isLastDay = !isCrontab && fields[3].equals("L");
        String day = isLastDay || (!isCrontab && fields[3].equals("?")) ? "*" : fields[3];
        String weekday = !isCrontab && fields[5].equals("?") ? "*" : fields[5];
        if (!isCrontab && RELATIVE_DAY.matcher(day + " " + weekday).find()) {
            throw InMemoryAwa.unsupported("the relative day in the cron expression \"" + text + "\"");
        }
        seconds = parse(fields[0], 0, 59, List.of());
        minutes = parse(fields[1], 0, 59, List.of());
        hours = parse(fields[2], 0, 23, List.of());
        days = parse(day, 1, 31, List.of());
        months = parse(fields[4], 1, 12, MONTHS);
        weekdays = parse(weekday.replace("SUN-", "0-"), 0, 7, WEEKDAYS);
        needsBothDays = !isCrontab || day.startsWith("*") || weekday.startsWith("*");
        keepsInterval = fields[1].startsWith("*") || fields[2].startsWith("*");
    }

    /** Returns whether the job is due every few minutes or hours, and not at a time of the day. */
    boolean keepsInterval() {
        return keepsInterval;
    }

    /** Returns the first matching time from this one on. */
    LocalDateTime firstMatch(LocalDateTime from) {
        LocalDateTime time = from;
        while (time.getYear() <= from.getYear() + MAX_YEARS) {
            if (!matches(time.toLocalDate())) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!hours.get(time.getHour())) {
                time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!minutes.get(time.getMinute())) {
                time = time.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
            } else if (!seconds.get(time.getSecond())) {
                time = time.plusSeconds(1);
            } else {
                return time;
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is never due: no year has such a day");
    }

    private boolean matches(LocalDate date) {
        int weekday = date.getDayOfWeek().getValue();
        boolean isWeekday = weekdays.get(weekday) || weekdays.get(weekday % 7);
        boolean isDay = isLastDay ? date.getDayOfMonth() == date.lengthOfMonth() : days.get(date.getDayOfMonth());
        return months.get(date.getMonthValue()) && (needsBothDays ? isDay && isWeekday : isDay || isWeekday);
    }

    /** @param names the names of the values from 1 on */
    private BitSet parse(String field, int min, int max, List<String> names) {
        var values = new BitSet();
        for (String part : field.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                throw invalid("\"" + part + "\" is not a value, a range or a step");
            }
            boolean hasStep = range.group(3) != null;
            int first = range.group(1) == null ? min : value(range.group(1), min, max, names);
            int last = range.group(1) == null || hasStep ? max : first;
            last = range.group(2) == null ? last : value(range.group(2), min, max, names);
            if (first > last) {
                throw InMemoryAwa.unsupported("the descending range in the cron expression \"" + text + "\"");
            }
            for (int each = first; each <= last; each += hasStep ? Integer.parseInt(range.group(3)) : 1) {
                values.set(each);
            }
        }
        return values;
    }

    private int value(String word, int min, int max, List<String> names) {
        if (names.contains(word)) {
            return names.indexOf(word) + 1;
        }
        if (!word.matches("\\d+") || Integer.parseInt(word) < min || Integer.parseInt(word) > max) {
            throw invalid("\"" + word + "\" must lie between " + min + " and " + max);
        }
        return Integer.parseInt(word);
    }

    private IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException("\"" + text + "\" is not a valid cron expression: " + reason);
    }
}
