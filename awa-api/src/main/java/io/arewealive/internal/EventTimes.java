package io.arewealive.internal;

import io.arewealive.event.Event;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads times from the details of events. Stored events never change, and one key has different meanings in different events. */
public final class EventTimes {

    private EventTimes() {}

    /** Returns the time in a detail; empty if the detail is missing, or is no time. */
    public static Optional<Instant> detail(Event event, String key) {
        try {
            return Optional.ofNullable(event.details().get(key)).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
