package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.rules.DueTimes;
import io.arewealive.failover.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/** Determines the due times of a schedule. */
final class ScheduleTimes {

    private static final String EVERY = "every ";

    private ScheduleTimes() {}

    /** @throws IllegalArgumentException if a cron expression is invalid, or never due */
    static DueTimes of(Schedule schedule) {
        return schedule instanceof Schedule.Cron cron
                ? new CronTimes(cron)
                : new IntervalTimes(((Schedule.Every) schedule).interval());
    }

    /** Returns the due times for the text of a schedule, as stored with a run; empty if this version or this JVM cannot evaluate it. */
    static Optional<DueTimes> parse(String text) {
        int zone = text.lastIndexOf(' ') + 1;
        try {
            return Optional.of(of(
                    text.startsWith(EVERY)
                            ? Schedule.every(Duration.parse("PT" + text.substring(EVERY.length())))
                            : Schedule.cron(text.substring(0, zone), ZoneId.of(text.substring(zone)))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
