package io.arewealive.internal;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;

/**
 * The due times of a cron expression in a time zone. {@link io.arewealive.failover.Schedule.Cron} documents the rules
 * for clock changes, such as daylight saving time.
 */
record CronTimes(String text, CronExpression expression, ZoneId zone) implements DueTimes {
    private static final int MAX_CLOCK_CHANGES = 200;

    @Override
    public Instant after(Instant moment) {
        Instant from = moment.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        return expression.keepsInterval() ? atAnyOffset(from) : oncePerLocalTime(from);
    }

    /**
     * Returns the next match of an expression that describes an interval, such as every 15 minutes. At a clock change,
     * the times in a repeated hour match twice, and the times in a skipped hour do not match. If every matching time
     * falls into a skipped hour, this method falls back to {@link #oncePerLocalTime}.
     */
    private Instant atAnyOffset(Instant start) {
        Instant from = start;
        for (int i = 0; i < MAX_CLOCK_CHANGES; i++) {
            ZoneOffset offset = zone.getRules().getOffset(from);
            Instant match =
                    expression.firstMatch(LocalDateTime.ofInstant(from, offset)).toInstant(offset);
            ZoneOffsetTransition change = zone.getRules().nextTransition(from);
            if (change == null || match.isBefore(change.getInstant())) {
                return match;
            }
            from = change.getInstant();
        }
        return oncePerLocalTime(start);
    }

    /**
     * Returns the next match of an expression that describes fixed times of day, such as 2:30. If a clock change
     * repeats that time, only the first occurrence matches. If the clock jumps over that time, for example from 2:00 to
     * 3:00, the match is at 3:00.
     */
    private Instant oncePerLocalTime(Instant from) {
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
