package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import io.arewealive.http.page.Past.NodeAvailability;
import io.arewealive.internal.history.History;
import io.arewealive.internal.history.NodeHistory;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.Span;
import io.arewealive.internal.history.StoredEvents;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Derives the {@link Past} from the events of a node, and caches the result for up to 10 seconds while there are no new
 * events. Thread-safe.
 */
final class PastReader {

    private static final Duration MAX_AGE = Duration.ofSeconds(10);
    private static final int LOCAL_EVENTS = 200;

    private final Events stored;
    private final EventCache cache;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Past past = Past.UNKNOWN;
    private Instant derivedAt = Instant.EPOCH;
    private long lastLocalNumber = -1;

    PastReader(Events stored) {
        this.stored = stored;
        this.cache = new EventCache(stored, AvailabilityBar.DAYS.period());
    }

    /** Returns the previous result, without reading anything. */
    Past last() {
        return past;
    }

    /**
     * Returns the history up to the time of this status. If another thread is reading events, returns the previous
     * result instead of waiting.
     */
    Past read(ClusterStatus status) {
        if (lock.tryLock()) {
            try {
                Instant now = status.takenAt();
                long localNumber = stored.last(EventStream.LOCAL);
                boolean hasNewEvents = cache.update(now) || localNumber != lastLocalNumber;
                if (hasNewEvents || Duration.between(derivedAt, now).abs().compareTo(MAX_AGE) >= 0) {
                    past = derive(status, localNumber);
                    derivedAt = now;
                    lastLocalNumber = localNumber;
                }
            } finally {
                lock.unlock();
            }
        }
        return past;
    }

    /**
     * Builds the history from the cached events. Without a quorum, no cluster events are published. In that case, the
     * list also includes the node's local events that are newer than the last cluster event.
     */
    private Past derive(ClusterStatus status, long localNumber) {
        List<Event> agreed = cache.latest();
        Instant lastAgreed =
                agreed.isEmpty() ? Instant.EPOCH : agreed.get(agreed.size() - 1).time();
        List<Event> local = status.quorum() || localNumber == 0
                ? List.of()
                : stored.since(EventStream.LOCAL, Math.max(0, localNumber - LOCAL_EVENTS), LOCAL_EVENTS);
        List<Event> events = Stream.concat(
                        newestFirst(local).filter(event -> event.time().isAfter(lastAgreed)), newestFirst(agreed))
                .limit(EventCache.LATEST)
                .toList();
        Optional<Instant> quorumLost = StoredEvents.lastLossOfQuorum(local);
        Optional<Instant> unobservedSince =
                status.quorum() ? Optional.empty() : Optional.of(quorumLost.orElse(lastAgreed));
        return new Past(events, availability(status, unobservedSince), quorumLost, cache.jobAlerts());
    }

    private static Stream<Event> newestFirst(List<Event> events) {
        return events.stream().sorted(Comparator.comparingLong(Event::number).reversed());
    }

    private Map<NodeId, NodeAvailability> availability(ClusterStatus status, Optional<Instant> unobservedSince) {
        Instant now = status.takenAt();
        List<Event> events = cache.forAvailability();
        List<NodeHistory> hours = History.of(
                        AvailabilityBar.HOURS.start(now), now, events, status.nodes(), unobservedSince)
                .nodes();
        List<NodeHistory> days = History.of(
                        AvailabilityBar.DAYS.start(now), now, events, status.nodes(), unobservedSince)
                .nodes();
        Map<NodeId, NodeAvailability> byNode = new HashMap<>();
        for (int i = 0; i < days.size(); i++) {
            NodeHistory node = days.get(i);
            Optional<Outage> lastOutage = node.outages().stream().reduce((earlier, later) -> later);
            byNode.put(
                    node.id(),
                    new NodeAvailability(
                            List.of(
                                    AvailabilityBar.HOURS.render(hours.get(i), now),
                                    AvailabilityBar.DAYS.render(node, now)),
                            lastOutage,
                            lastGap(
                                    node,
                                    lastOutage
                                            .map(outage -> outage.span().from())
                                            .orElse(node.since()),
                                    now)));
        }
        return byNode;
    }

    private static Optional<Span> lastGap(NodeHistory node, Instant after, Instant now) {
        return node.unobserved().stream()
                .filter(gap -> gap.to().isAfter(after)
                        && gap.to().isBefore(now)
                        && !gap.length().isZero()
                        && gap.from().isAfter(node.since()))
                .max(Comparator.comparing(Span::to));
    }
}
