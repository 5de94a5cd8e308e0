package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.internal.AlertDetails;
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
 * The cluster events that the page needs: the latest ones, and those that determine the availability of nodes. Each update reads the new
 * events and one batch of older ones, so a long history never delays the page. Not thread-safe.
 */
final class EventCache {

    static final int LATEST = 8;

    /** If there are more, the history begins later. */
    static final int MAX_FOR_AVAILABILITY = 10_000;

    static final int BATCH = 2_000;

    /** A read without a result may have waited for the database. */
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

    /** @param period how far the history goes back */
    EventCache(Events stored, Duration period) {
        this.stored = stored;
        this.period = period;
    }

    /** Reads further events, and returns whether there were any. */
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

    /** Returns false if the new events do not continue the cached ones. */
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

    /** Includes the alerts of jobs, which tell since when a job has been failing. */
    private static boolean isForAvailability(Event event) {
        return FOR_AVAILABILITY.contains(event.type()) || isJobAlert(event);
    }

    private static boolean isJobAlert(Event event) {
        return event.details().containsKey("job") && event.details().containsKey("alert");
    }

    /** Returns when the open alert of each job was raised, by the subject of its problem. */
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

    /** Returns whether an alert only repeats an earlier cluster event. */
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
                .dropWhile(event -> event.type() == EventType.RESYNC) // stands for events that a later read may find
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

    /** Returns the events for the availability in ascending order. The first one, of any type, marks the start of the known history. */
    List<Event> forAvailability() {
        List<Event> all = new ArrayList<>();
        oldest.filter(event -> !isForAvailability(event)).ifPresent(all::add);
        all.addAll(forAvailability);
        return all;
    }
}
