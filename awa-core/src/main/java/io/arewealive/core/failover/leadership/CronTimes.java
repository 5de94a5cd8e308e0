package io.arewealive.core.failover.leadership;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.parser.CronParser;
import io.arewealive.core.failover.rules.DueTimes;
import io.arewealive.failover.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The due times of a cron expression in a time zone. The expression is evaluated in a calendar without clock changes, and each result is
 * then converted to the time zone: a time skipped by the change to daylight saving time becomes the moment of the change, and of a time
 * that occurs twice the first occurrence counts. Jobs that are due every few minutes or hours keep their interval instead, as in Vixie
 * cron; these are expressions whose minute or hour field begins with an asterisk.
 */
final class CronTimes implements DueTimes {

    private static final int FIELDS_OF_CRONTAB = 5;
    private static final ZonedDateTime SOME_DAY = ZonedDateTime.of(2000, 1, 1, 0, 0, 0, 0, ZoneOffset.UTC);

    private final CronCalendar times;
    private final ZoneId zone;
    private final boolean keepsPace;

    /** @throws IllegalArgumentException if the expression is invalid, or never due */
    CronTimes(Schedule.Cron cron) {
        String expression = cron.expression().strip();
        int fields = expression.split("\\s+").length;
        boolean crontab = fields == FIELDS_OF_CRONTAB;
        var definition = CronDefinitionBuilder.instanceDefinitionFor(crontab ? CronType.UNIX : CronType.SPRING53);
        try {
            var parser = new CronParser(definition);
            Cron parsed = parser.parse(expression);
            this.times = crontab
                    ? CronCalendar.ofCrontab(expression, parser::parse)
                    : CronCalendar.ofSpring(expression, parser::parse);
            this.keepsPace = Stream.of(CronFieldName.MINUTE, CronFieldName.HOUR)
                    .map(field -> parsed.retrieve(field).getExpression().asString())
                    .anyMatch(field -> field.startsWith("*"));
        } catch (IllegalArgumentException e) {
            boolean isCounted = crontab || fields == FIELDS_OF_CRONTAB + 1 || expression.startsWith("@");
            throw new IllegalArgumentException(
                    "\"" + expression + "\" is not a valid cron expression: "
                            + (isCounted ? e.getMessage() : "it has " + fields + (fields == 1 ? " field" : " fields"))
                            + "; the five fields are minute, hour, day, month and weekday; with six fields, the first is the second",
                    e);
        }
        if (times.next(SOME_DAY).isEmpty()) {
            throw new IllegalArgumentException("\"" + expression + "\" is never due: no year has such a day");
        }
        this.zone = cron.zone();
    }

    @Override
    public Optional<Instant> after(Instant moment) {
        if (keepsPace) {
            return steadilyAfter(moment);
        }
        Optional<ZonedDateTime> next = times.next(calendar(moment.atZone(zone).toLocalDateTime()));
        while (next.isPresent() && !onWall(next.get()).isAfter(moment)) {
            next = times.next(next.get());
        }
        return next.map(this::onWall);
    }

    @Override
    public Optional<Instant> upTo(Instant moment) {
        if (keepsPace) {
            return steadilyUpTo(moment);
        }
        ZonedDateTime there = moment.atZone(zone);
        ZoneOffsetTransition back = zone.getRules().getTransition(there.toLocalDateTime());
        boolean isSecondTime =
                back != null && back.isOverlap() && there.getOffset().equals(back.getOffsetAfter());
        LocalDateTime from = isSecondTime ? back.getDateTimeBefore() : there.toLocalDateTime();
        return times.last(calendar(from.plusNanos(isSecondTime ? 0 : 1))).map(this::onWall);
    }

    /** Evaluates the expression with the current offset until the next clock change, and with the next offset after it. */
    private Optional<Instant> steadilyAfter(Instant moment) {
        ZoneOffset offset = zone.getRules().getOffset(moment);
        Optional<Instant> next = times.next(calendar(LocalDateTime.ofInstant(moment, offset)))
                .map(local -> local.toLocalDateTime().toInstant(offset));
        ZoneOffsetTransition change = zone.getRules().nextTransition(moment);
        return change == null
                        || next.filter(it -> it.isBefore(change.getInstant())).isPresent()
                ? next
                : steadilyAfter(change);
    }

    private Optional<Instant> steadilyAfter(ZoneOffsetTransition change) {
        LocalDateTime first = change.getDateTimeAfter();
        return times.isMatch(calendar(first)) ? Optional.of(change.getInstant()) : steadilyAfter(change.getInstant());
    }

    private Optional<Instant> steadilyUpTo(Instant moment) {
        ZoneOffset offset = zone.getRules().getOffset(moment);
        Optional<Instant> last = times.last(
                        calendar(LocalDateTime.ofInstant(moment, offset).plusNanos(1)))
                .map(local -> local.toLocalDateTime().toInstant(offset));
        ZoneOffsetTransition change = zone.getRules().previousTransition(moment.plusNanos(1));
        return change == null
                        || last.filter(it -> !it.isBefore(change.getInstant())).isPresent()
                ? last
                : steadilyUpTo(change.getInstant().minusNanos(1));
    }

    private static ZonedDateTime calendar(LocalDateTime local) {
        return local.atZone(ZoneOffset.UTC);
    }

    private Instant onWall(ZonedDateTime calendar) {
        LocalDateTime local = calendar.toLocalDateTime();
        ZoneOffsetTransition change = zone.getRules().getTransition(local);
        return change != null && change.isGap()
                ? change.getInstant()
                : local.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
    }
}
