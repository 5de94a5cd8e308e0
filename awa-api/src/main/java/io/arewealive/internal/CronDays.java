package io.arewealive.internal;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the day and weekday fields of a cron expression into a predicate on dates. */
final class CronDays {
    private static final Pattern BEFORE_LAST_DAY = Pattern.compile("\\d*L(?:-(\\d{1,2}))?");
    private static final Pattern NEAREST_WEEKDAY = Pattern.compile("(L|\\d+)W");
    private static final Pattern WEEKDAY_IN_MONTH = Pattern.compile("(\\w+)(?:L|#0*(\\d))");
    private static final String SUNDAY = "^(?:SUN|0*7)";

    private CronDays() {}

    /**
     * Parses the fields by crontab rules: a date matches if either field matches. If one of the fields begins with an
     * asterisk, both must match.
     */
    static Predicate<LocalDate> ofCrontab(String day, String weekday) {
        Predicate<LocalDate> weekdays = anyOf(weekday, CronDays::weekdaysFromSunday);
        return day.startsWith("*") || weekday.startsWith("*")
                ? days(day).and(weekdays)
                : days(day).or(weekdays);
    }

    /**
     * Parses the fields by Spring's rules: both fields must match, and days can be relative, such as {@code L} for the
     * last day of the month.
     */
    static Predicate<LocalDate> ofSpring(String day, String weekday) {
        return anyOf(day.equals("?") ? "*" : day, CronDays::springDay)
                .and(anyOf(weekday.equals("?") ? "*" : weekday, CronDays::springWeekday));
    }

    private static Predicate<LocalDate> anyOf(String list, Function<String, Predicate<LocalDate>> parser) {
        return Stream.of(list.split(",", -1))
                .distinct()
                .map(parser)
                .reduce(Predicate::or)
                .orElseThrow();
    }

    private static Predicate<LocalDate> springDay(String part) {
        Matcher last = BEFORE_LAST_DAY.matcher(part);
        if (last.matches()) {
            int offset = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
            return date -> date.getDayOfMonth() == date.lengthOfMonth() - offset;
        }
        Matcher nearest = NEAREST_WEEKDAY.matcher(part);
        if (!nearest.matches()) {
            return days(part);
        }
        if (nearest.group(1).equals("L")) {
            return date -> date.equals(nearestWeekday(date.withDayOfMonth(date.lengthOfMonth())));
        }
        int day = CronField.DAY.value(nearest.group(1));
        return date -> day <= date.lengthOfMonth() && date.equals(nearestWeekday(date.withDayOfMonth(day)));
    }

    /** Returns the nearest day from Monday to Friday within the same month. */
    private static LocalDate nearestWeekday(LocalDate date) {
        return switch (date.getDayOfWeek()) {
            case SATURDAY -> date.plusDays(date.getDayOfMonth() == 1 ? 2 : -1);
            case SUNDAY -> date.plusDays(date.getDayOfMonth() == date.lengthOfMonth() ? -2 : 1);
            default -> date;
        };
    }

    /**
     * Parses one element of Spring's weekday field. Spring's week begins on Monday, but Sunday can begin a range. Because
     * stored jobs may contain them, two forms that are not valid in Spring are also accepted: {@code ?} as a
     * list element, and {@code L} without a preceding weekday.
     */
    private static Predicate<LocalDate> springWeekday(String part) {
        if (part.equals("?")) {
            return date -> false;
        }
        if (part.matches("L(-\\w+)?")) {
            return weekdays("SUN");
        }
        Matcher inMonth = WEEKDAY_IN_MONTH.matcher(part);
        if (!inMonth.matches()) {
            return weekdays(part.replaceFirst("^\\*/", "MON/").replaceFirst(SUNDAY + "-", "0-"));
        }
        Predicate<LocalDate> weekday = weekdays(inMonth.group(1));
        if (inMonth.group(2) == null) {
            return weekday.and(date -> date.getDayOfMonth() + 7 > date.lengthOfMonth());
        }
        int week = Integer.parseInt(inMonth.group(2));
        return weekday.and(date -> (date.getDayOfMonth() + 6) / 7 == week);
    }

    private static Predicate<LocalDate> days(String list) {
        BitSet days = CronField.DAY.parse(list);
        return date -> days.get(date.getDayOfMonth());
    }

    private static Predicate<LocalDate> weekdaysFromSunday(String part) {
        return weekdays(part.replaceFirst(SUNDAY + "/", "0/"));
    }

    private static Predicate<LocalDate> weekdays(String part) {
        BitSet days = CronField.WEEKDAY.parse(part);
        return date -> days.get(date.getDayOfWeek().getValue())
                || days.get(date.getDayOfWeek().getValue() % 7);
    }
}
