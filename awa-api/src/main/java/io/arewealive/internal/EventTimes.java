package io.arewealive.internal;

import io.arewealive.event.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads times from the details of events. A detail cannot be assumed to be a time, because the same key has different
 * meanings in different events, and stored events never change.
 */
public final class EventTimes {

    /** The detail with the time at which the leader recorded a loss that had occurred while there was no quorum. */
    public static final String LOSS_RECORDED = "lossRecorded";

    /** The detail with the time at which a surviving node had observed that loss. */
    public static final String LOSS_OBSERVED = "lossObserved";

    private EventTimes() {}

    /** Returns the time in a detail, or empty if the detail is missing or is not a time. */
    public static Optional<Instant> detail(Event event, String key) {
        try {
            return Optional.ofNullable(event.details().get(key)).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the corrected start of a period without a Raft leader. The reported start, {@code from}, can be up to a
     * minute too early.
     *
     * <p>Each event proves that there was a leader at the time of the event. This method therefore finds the longest
     * gap between the events in the reported period, and returns the start of that gap. The events after the gap come
     * from the new leader.
     */
    public static Instant gapStart(Instant from, Instant to, List<Event> events) {
        List<Instant> times = Stream.concat(
                        events.stream().map(Event::time).filter(time -> time.isAfter(from) && time.isBefore(to)),
                        Stream.of(from, to))
                .sorted()
                .toList();
        return IntStream.range(0, times.size() - 1)
                .boxed()
                .max(Comparator.comparing(i -> Duration.between(times.get(i), times.get(i + 1))))
                .map(times::get)
                .orElse(from);
    }
}
