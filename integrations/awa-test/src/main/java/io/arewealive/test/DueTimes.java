package io.arewealive.test;

import io.arewealive.failover.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;

/** The due times of a {@link Schedule}, with its rules for daylight saving time. */
interface DueTimes {

    /** Returns the first due time after this moment. */
    Instant after(Instant moment);

    static DueTimes of(Schedule schedule) {
        if (schedule instanceof Schedule.Cron cron) {
            var expression = new CronExpression(cron.expression());
            return expression.keepsInterval()
                    ? moment -> atAnyOffset(expression, cron.zone(), nextSecond(moment))
                    : moment -> oncePerLocalTime(expression, cron.zone(), nextSecond(moment));
        }
        long millis = ((Schedule.Every) schedule).interval().toMillis();
        return moment -> Instant.ofEpochMilli((Math.floorDiv(moment.toEpochMilli(), millis) + 1) * millis);
    }

    private static Instant nextSecond(Instant moment) {
        return moment.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }

    /** Returns the first match of the local clock: a repeated hour matches twice, and a skipped one does not match. */
    private static Instant atAnyOffset(CronExpression expression, ZoneId zone, Instant from) {
        ZoneOffset offset = zone.getRules().getOffset(from);
        Instant match =
                expression.firstMatch(LocalDateTime.ofInstant(from, offset)).toInstant(offset);
        ZoneOffsetTransition change = zone.getRules().nextTransition(from);
        return change == null || match.isBefore(change.getInstant())
                ? match
                : atAnyOffset(expression, zone, change.getInstant());
    }

    /** Returns the first match, where a repeated time counts at its first occurrence, and a skipped one when the gap ends. */
    private static Instant oncePerLocalTime(CronExpression expression, ZoneId zone, Instant from) {
        LocalDateTime local = LocalDateTime.ofInstant(from.minusSeconds(1), zone);
        while (true) {
            local = expression.firstMatch(local.plusSeconds(1));
            ZoneOffsetTransition change = zone.getRules().getTransition(local);
            Instant match = change != null && change.isGap()
                    ? change.getInstant()
                    : local.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
            if (!match.isBefore(from)) {
                return match;
            }
        }
    }
}
