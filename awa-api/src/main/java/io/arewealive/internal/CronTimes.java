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

    @Override
    public boolean hasChangedDays() {
        return expression.hasChangedDays();
    }

    /**
     * Returns the next match of an interval expression. At a clock change, a repeated hour matches twice and a skipped
     * hour does not match. If clock changes skip every time that the expression matches, falls back to
     * {@link #oncePerLocalTime}.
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
     * Returns the next match of a time-of-day expression. At a clock change, a repeated local time matches only at its
     * first occurrence, and a skipped local time matches at the end of the gap.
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
