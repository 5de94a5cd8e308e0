package io.arewealive.core.alerts.rules;

import java.time.Duration;

/** Formats a duration in a human-readable form, such as {@code 2m 46s}. */
public final class ElapsedTime {

    private ElapsedTime() {}

    public static String format(Duration time) {
        if (time.toMinutes() < 1) {
            return Math.max(1, time.toSeconds()) + "s";
        }
        if (time.toHours() < 1) {
            return time.toMinutes() + "m " + time.toSecondsPart() + "s";
        }
        return time.toDays() < 1
                ? time.toHours() + "h " + time.toMinutesPart() + "m"
                : time.toDays() + "d " + time.toHoursPart() + "h";
    }
}
