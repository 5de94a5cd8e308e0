package io.arewealive.core.failover.leadership;

import com.cronutils.model.Cron;
import com.cronutils.model.time.ExecutionTime;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The times that match one or several cron expressions, in a calendar without clock changes.
 *
 * <p>According to crontab(5), a day matches if its day of the month or its weekday matches; but if either field begins with an asterisk,
 * both must match. The library applies the latter to a plain {@code *} only, so {@code 0 3 1-7 * *}{@code /7} is parsed as two expressions,
 * one for each field.
 */
final class CronCalendar {

    /** After so many days without a match there is none: every rare date occurs within 28 years. */
    private static final int MAX_DAYS = 28 * 366;

    private static final int DAY = 2;
    private static final int WEEKDAY = 4;

    private static final Pattern NEAREST_WEEKDAY = Pattern.compile("(?i)((?:\\S+\\s+){3})(\\d{1,2})W(\\s.*)");

    private final List<ExecutionTime> all;
    private final Predicate<LocalDate> days;

    private CronCalendar(List<ExecutionTime> all, Predicate<LocalDate> days) {
        this.all = all;
        this.days = days;
    }

    /** @throws IllegalArgumentException if the expression is invalid */
    static CronCalendar ofCrontab(String expression, Function<String, Cron> parser) {
        String[] fields = expression.split("\\s+", -1);
        boolean isPlain = fields[DAY].equals("*") || fields[WEEKDAY].equals("*");
        boolean isBoth = fields[DAY].startsWith("*") || fields[WEEKDAY].startsWith("*");
        if (isPlain || !isBoth) {
            return of(parser.apply(expression));
        }
        return new CronCalendar(
                List.of(
                        ExecutionTime.forCron(parser.apply(with(fields, WEEKDAY))),
                        ExecutionTime.forCron(parser.apply(with(fields, DAY)))),
                day -> true);
    }

    /** The library fails on {@code 30W} in a month without that day, so the nearest weekday is determined here. */
    static CronCalendar ofSpring(String expression, Function<String, Cron> parser) {
        Matcher nearest = NEAREST_WEEKDAY.matcher(expression);
        if (!nearest.matches()) {
            return of(parser.apply(expression));
        }
        int day = Integer.parseInt(nearest.group(2));
        String around = Math.max(1, day - 2) + "-" + Math.min(31, day + 2);
        return new CronCalendar(
                List.of(ExecutionTime.forCron(parser.apply(nearest.group(1) + around + nearest.group(3)))),
                date -> day <= date.lengthOfMonth() && date.equals(nearestWeekday(date.withDayOfMonth(day))));
    }

    /** Returns the nearest day from Monday to Friday within the same month. */
    private static LocalDate nearestWeekday(LocalDate date) {
        return switch (date.getDayOfWeek()) {
            case SATURDAY -> date.plusDays(date.getDayOfMonth() == 1 ? 2 : -1);
            case SUNDAY -> date.plusDays(date.getDayOfMonth() == date.lengthOfMonth() ? -2 : 1);
            default -> date;
        };
    }

    private static CronCalendar of(Cron cron) {
        return new CronCalendar(List.of(ExecutionTime.forCron(cron)), day -> true);
    }

    private static String with(String[] fields, int any) {
        String[] others = fields.clone();
        others[any] = "*";
        return String.join(" ", others);
    }

    boolean isMatch(ZonedDateTime moment) {
        return days.test(moment.toLocalDate()) && all.stream().allMatch(each -> each.isMatch(moment));
    }

    Optional<ZonedDateTime> next(ZonedDateTime moment) {
        return common(all.get(0)::nextExecution, moment, day -> day.with(LocalTime.MAX));
    }

    Optional<ZonedDateTime> last(ZonedDateTime moment) {
        return common(all.get(0)::lastExecution, moment, day -> day.with(LocalTime.MIN));
    }

    /** The expressions differ only in their days, so a day on which one of them does not match is skipped. */
    private Optional<ZonedDateTime> common(
            Function<ZonedDateTime, Optional<ZonedDateTime>> step,
            ZonedDateTime from,
            UnaryOperator<ZonedDateTime> pass) {
        Optional<ZonedDateTime> found = step.apply(from);
        for (int skipped = 0; skipped < MAX_DAYS && found.isPresent(); skipped++) {
            if (isMatch(found.get())) {
                return found;
            }
            found = step.apply(pass.apply(found.get()));
        }
        return Optional.empty();
    }
}
