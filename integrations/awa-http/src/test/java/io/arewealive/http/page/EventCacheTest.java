package io.arewealive.http.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventCacheTest {

    private static final Instant NOW = Instant.EPOCH.plus(Duration.ofDays(1));

    private final Stored stored = new Stored();
    private final EventCache cache = new EventCache(stored, Duration.ofDays(90));

    /** One event each second; the odd ones concern nodes. Like a real node, it reports missing events with a resync event. */
    private static final class Stored implements Events {
        private long first = 1;
        private long last;
        private int reads;

        @Override
        public long last(EventStream stream) {
            return last;
        }

        @Override
        public List<Event> since(EventStream stream, long number, int limit) {
            reads++;
            assertTrue(limit >= 1 && limit <= EventCache.BATCH, "limit " + limit);
            return Stream.concat(
                            Stream.of(event(first - 1, EventType.RESYNC)).filter(gap -> number + 1 < first),
                            LongStream.rangeClosed(Math.max(first, number + 1), last)
                                    .limit(limit)
                                    .mapToObj(each ->
                                            event(each, each % 2 == 1 ? EventType.NODE_STATUS : EventType.SERVICE)))
                    .toList();
        }

        private static Event event(long number, EventType type) {
            return new Event(
                    EventStream.CLUSTER, number, Instant.ofEpochSecond(number), type, Severity.INFO, "", "", Map.of());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "0, 5",
        "5, 6",
        "1999, 2001",
        "4001, 4001",
        "10, 7000",
        "7000, 10",
        "19999, 20100",
        "50000, 50001"
    })
    void endsWithTheSameEventsHoweverTheyArrive(long before, long after) {
        stored.last = before;
        updateUntilComplete(NOW);
        stored.last = after;
        updateUntilComplete(NOW);

        long firstKept = Math.max(1, after - 2L * EventCache.MAX_FOR_AVAILABILITY + 1);
        assertEquals(
                LongStream.rangeClosed(firstKept, after)
                        .filter(number -> number % 2 == 1)
                        .boxed()
                        .toList(),
                numbers(cache.forAvailability()));
        assertEquals(
                LongStream.rangeClosed(Math.max(1, after - EventCache.LATEST + 1), after)
                        .boxed()
                        .toList(),
                numbers(cache.latest()));
    }

    @Test
    void readsOneBatchAtATime() {
        stored.last = 10_000;

        cache.update(NOW);

        assertEquals(1, stored.reads);
        assertEquals(EventCache.BATCH / 2, cache.forAvailability().size());
    }

    @Test
    void triesAgainLaterWhileDatabaseIsUnavailable() {
        stored.first = 100;
        stored.last = 103;
        updateUntilComplete(NOW);
        assertEquals(
                List.of(100L, 101L, 103L),
                numbers(cache.forAvailability()),
                "the first event marks the start of the history");

        stored.first = 1;
        assertFalse(cache.update(NOW.plusSeconds(1)));
        updateUntilComplete(NOW.plus(EventCache.RETRY_DELAY));
        assertEquals(52, cache.forAvailability().size());
    }

    @Test
    void stopsAtTheStartOfThePeriod() {
        stored.last = 10_000;

        updateUntilComplete(Instant.ofEpochSecond(7_000).plus(Duration.ofDays(90)));

        assertEquals(2, stored.reads);
    }

    private void updateUntilComplete(Instant now) {
        for (int i = 0; cache.update(now); i++) {
            assertTrue(i < 100, "it never ends");
        }
    }

    private static List<Long> numbers(List<Event> events) {
        return events.stream().map(Event::number).toList();
    }
}
