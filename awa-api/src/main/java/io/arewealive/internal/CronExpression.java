package io.arewealive.internal;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** The local times that match a cron expression: five fields as in a crontab, or six as in Spring. Immutable. */
final class CronExpression {
    private static final Map<String, String> MACROS = Map.of(
            "@YEARLY", "0 0 0 1 1 *",
            "@ANNUALLY", "0 0 0 1 1 *",
            "@MONTHLY", "0 0 0 1 * *",
            "@WEEKLY", "0 0 0 * * 0",
            "@DAILY", "0 0 0 * * *",
            "@MIDNIGHT", "0 0 0 * * *",
            "@HOURLY", "0 0 * * * *");

    /**
     * The number of years to search for a matching date. Within this many years, every calendar date falls on every
     * weekday.
     */
    private static final int MAX_YEARS = 40;

    private final boolean isCrontab;
    private final BitSet seconds;
    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet months;
    private final Predicate<LocalDate> days;
    private final boolean keepsInterval;

    private CronExpression(String text) {
        int count = text.split("\\s+", -1).length;
        if (count != 5 && count != 6) {
            throw new IllegalArgumentException("it has " + count + (count == 1 ? " field" : " fields"));
        }
        isCrontab = count == 5;
        String[] fields = (isCrontab ? "0 " + text : text).split("\\s+", -1);
        seconds = CronField.SECOND.parse(fields[0]);
        minutes = CronField.MINUTE.parse(fields[1]);
        hours = CronField.HOUR.parse(fields[2]);
        months = CronField.MONTH.parse(fields[4]);
        days = isCrontab ? CronDays.ofCrontab(fields[3], fields[5]) : CronDays.ofSpring(fields[3], fields[5]);
        keepsInterval = isPeriodic(fields[1]) || isPeriodic(fields[2]) || (!isCrontab && hours.cardinality() == 24);
    }

    /**
     * Parses an expression, or a macro such as {@code @daily}.
     *
     * @throws IllegalArgumentException if the expression is invalid or never matches
     */
    static CronExpression parse(String text) {
        String upperCase = text.strip().toUpperCase(Locale.ROOT);
        CronExpression expression;
        try {
            expression = new CronExpression(MACROS.getOrDefault(upperCase, upperCase));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a valid cron expression: " + e.getMessage()
                            + "; the five fields are minute, hour, day, month and weekday; with six fields, the first is the second",
                    e);
        }
        if (LocalDate.EPOCH.datesUntil(LocalDate.EPOCH.plusYears(MAX_YEARS)).noneMatch(expression::matches)) {
            throw new IllegalArgumentException("\"" + text + "\" is never due: no year has such a day");
        }
        return expression;
    }

    private boolean isPeriodic(String field) {
        return field.startsWith("*") || field.startsWith("/") || (!isCrontab && field.startsWith("0/"));
    }

    /**
     * Returns true if the expression describes an interval, such as every few minutes or hours, rather than fixed times
     * of day.
     */
    boolean keepsInterval() {
        return keepsInterval;
    }

    /** Returns the first matching time at or after {@code from}, which must be a whole second. */
    LocalDateTime firstMatch(LocalDateTime from) {
        LocalDateTime time = from;
        while (true) {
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
    }

    private boolean matches(LocalDate date) {
        return months.get(date.getMonthValue()) && days.test(date);
    }
}
