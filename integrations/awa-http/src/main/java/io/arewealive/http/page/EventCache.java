package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.EventTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Caches the cluster events that the page needs: the latest events, and the events that determine node availability.
 * Each update reads the new events and at most one batch of older events, so a long history never delays the page. Not
 * thread-safe.
 */
final class EventCache {

    static final int LATEST = 8;

    /** The maximum number of cached availability events. If there are more, the displayed history starts later. */
    static final int MAX_FOR_AVAILABILITY = 10_000;

    static final int BATCH = 2_000;

    /**
     * The delay after a read of older events has returned nothing. Such a read may have waited for the database, so it
     * is not repeated at once.
     */
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private static final Set<EventType> FOR_AVAILABILITY =
            EnumSet.of(EventType.NODE_STATUS, EventType.TABLE_CHANGE, EventType.QUORUM, EventType.RESYNC);

    private final Events stored;
    private final Duration period;
    private final Deque<Event> latest = new ArrayDeque<>();
    private final Deque<Event> forAvailability = new ArrayDeque<>();
    private Optional<Event> oldest = Optional.empty();
    private long newestNumber;
    private Optional<Instant> lastEmptyRead = Optional.empty();

    /**
     * Creates an empty cache.
     *
     * @param period how far back the history reaches
     */
    EventCache(Events stored, Duration period) {
        this.stored = stored;
        this.period = period;
    }

    /** Reads new events and, if needed, one batch of older events. Returns true if there were any. */
    boolean update(Instant now) {
        long last = stored.last(EventStream.CLUSTER);
        boolean changed = last != newestNumber;
        if (changed && !readNewer(last)) {
            latest.clear();
            forAvailability.clear();
            oldest = Optional.empty();
            lastEmptyRead = Optional.empty();
            newestNumber = last;
        }
        return (needsOlder(now) && readOlder(now)) || changed;
    }

    /**
     * Reads the new events, appends them to the cache, and returns true. Returns false without reading anything if the
     * new events do not continue the cached events. Also returns false if there are more new events than one batch.
     */
    private boolean readNewer(long last) {
        if (oldest.isEmpty() || last < newestNumber || last - newestNumber > BATCH) {
            return false;
        }
        for (Event event : stored.since(EventStream.CLUSTER, newestNumber, BATCH)) {
            newestNumber = event.number();
            if (!isRepetition(event)) {
                latest.addLast(event);
            }
            if (isForAvailability(event)) {
                forAvailability.addLast(event);
            }
        }
        while (latest.size() > LATEST) {
            latest.removeFirst();
        }
        while (forAvailability.size() > MAX_FOR_AVAILABILITY) {
            forAvailability.removeFirst();
            oldest = Optional.of(forAvailability.getFirst());
        }
        return true;
    }

    /**
     * Returns true if the event is kept for the availability history. This includes job alerts, which show how long a
     * job has been failing.
     */
    private static boolean isForAvailability(Event event) {
        return FOR_AVAILABILITY.contains(event.type())
                || isJobAlert(event)
                || event.details().containsKey(EventTimes.LOSS_OBSERVED);
    }

    private static boolean isJobAlert(Event event) {
        return event.details().containsKey("job") && event.details().containsKey("alert");
    }

    /** Returns the time at which each open job alert was raised, keyed by the subject of the alert's problem. */
    Map<String, Instant> jobAlerts() {
        Map<String, Instant> raised = new HashMap<>();
        for (Event event : forAvailability) {
            if (isJobAlert(event)) {
                AlertDetails alert = AlertDetails.of(event).orElseThrow();
                if (alert.endReason().isEmpty()) {
                    raised.put(alert.subject(), event.time());
                } else {
                    raised.remove(alert.subject());
                }
            }
        }
        return Map.copyOf(raised);
    }

    /** Returns true if the event is an alert that only repeats an earlier cluster event. */
    private static boolean isRepetition(Event event) {
        return AlertDetails.of(event)
                .flatMap(AlertDetails::announcedBy)
                .filter(type -> !type.equals(AlertDetails.LOCAL))
                .isPresent();
    }

    private boolean needsOlder(Instant now) {
        return oldestNumber() > 1
                && forAvailability.size() < MAX_FOR_AVAILABILITY
                && oldest.filter(event -> event.time().isBefore(now.minus(period)))
                        .isEmpty()
                && lastEmptyRead
                        .filter(time -> Duration.between(time, now).abs().compareTo(RETRY_DELAY) < 0)
                        .isEmpty();
    }

    private long oldestNumber() {
        return oldest.map(Event::number).orElse(newestNumber + 1);
    }

    private boolean readOlder(Instant now) {
        long before = oldestNumber();
        long after = Math.max(0, before - 1 - BATCH);
        List<Event> batch = stored.since(EventStream.CLUSTER, after, (int) (before - 1 - after)).stream()
                // Drop leading RESYNC events. They mark a gap that a later read may fill.
                .dropWhile(event -> event.type() == EventType.RESYNC)
                .filter(event -> event.number() < before)
                .toList();
        for (int i = batch.size() - 1; i >= 0 && forAvailability.size() < MAX_FOR_AVAILABILITY; i--) {
            Event event = batch.get(i);
            oldest = Optional.of(event);
            if (latest.size() < LATEST && !isRepetition(event)) {
                latest.addFirst(event);
            }
            if (isForAvailability(event)) {
                forAvailability.addFirst(event);
            }
        }
        lastEmptyRead = batch.isEmpty() ? Optional.of(now) : Optional.empty();
        return !batch.isEmpty();
    }

    /** Returns the latest events in ascending order. */
    List<Event> latest() {
        return List.copyOf(latest);
    }

    /**
     * Returns the availability events in ascending order. The first event may be of any type, and marks the start of
     * the known history.
     */
    List<Event> forAvailability() {
        List<Event> all = new ArrayList<>();
        oldest.filter(event -> !isForAvailability(event)).ifPresent(all::add);
        all.addAll(forAvailability);
        return all;
    }
}
