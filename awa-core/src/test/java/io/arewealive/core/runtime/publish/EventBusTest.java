package io.arewealive.core.runtime.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventBusTest {

    private final EventBus bus = new EventBus(new Threads("n", System::nanoTime), 10);

    @AfterEach
    void close() {
        bus.close();
    }

    @Test
    void deliversEventsOfSubscribedStreamsInOrder() {
        var received = new CopyOnWriteArrayList<Long>();
        bus.add(event -> received.add(event.number()), Set.of(EventStream.CLUSTER));

        for (int i = 1; i <= 5; i++) {
            bus.publish(event(EventStream.CLUSTER, i));
            bus.publish(event(EventStream.LOCAL, 100 + i));
        }

        await(() -> assertEquals(List.of(1L, 2L, 3L, 4L, 5L), received));
    }

    @Test
    void slowListenerGetsOneResyncForMissedEvents() throws Exception {
        var received = new CopyOnWriteArrayList<Event>();
        var entered = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        bus.add(
                event -> {
                    entered.countDown();
                    awaitLatch(release);
                    received.add(event);
                },
                Set.of(EventStream.CLUSTER));
        bus.publish(event(EventStream.CLUSTER, 1));
        entered.await();
        for (int i = 2; i <= 50; i++) {
            bus.publish(event(EventStream.CLUSTER, i));
        }

        release.countDown();

        await(() -> assertEquals(12, received.size()));
        bus.publish(event(EventStream.CLUSTER, 51));
        await(() -> assertEquals(13, received.size()));
        assertEquals(11, received.get(10).number());
        assertEquals(EventType.RESYNC, received.get(11).type());
        assertEquals("12", received.get(11).details().get("from"));
        assertEquals("50", received.get(11).details().get("to"));
        assertEquals(51, received.get(12).number());
    }

    @Test
    void failingListenerAffectsNeitherOthersNorItsNextEvent() {
        var received = new CopyOnWriteArrayList<Long>();
        var failing = new CopyOnWriteArrayList<Long>();
        bus.add(
                event -> {
                    failing.add(event.number());
                    throw new IllegalStateException("as planned");
                },
                Set.of(EventStream.CLUSTER));
        bus.add(event -> received.add(event.number()), Set.of(EventStream.CLUSTER));

        bus.publish(event(EventStream.CLUSTER, 1));
        bus.publish(event(EventStream.CLUSTER, 2));

        await(() -> assertEquals(List.of(1L, 2L), received));
        await(() -> assertEquals(List.of(1L, 2L), failing));
    }

    @Test
    void keepsLimitedNumberOfNewestEvents() {
        for (int i = 1; i <= EventBus.MAX_RECENT + 5; i++) {
            bus.publish(event(EventStream.CLUSTER, i));
        }

        List<Event> recent = bus.recent(EventStream.CLUSTER, 0);
        assertEquals(EventBus.MAX_RECENT, recent.size());
        assertEquals(6, recent.get(0).number());
        assertEquals(2, bus.recent(EventStream.CLUSTER, EventBus.MAX_RECENT + 3).size());
    }

    @Test
    void listenerThatInterruptsItsThreadReceivesLaterEvents() {
        var threads = new CopyOnWriteArrayList<Thread>();
        bus.add(
                event -> {
                    Thread.currentThread().interrupt();
                    threads.add(Thread.currentThread());
                },
                Set.of(EventStream.CLUSTER));

        bus.publish(event(EventStream.CLUSTER, 1));
        await(() -> assertEquals(
                List.of(Thread.State.WAITING),
                threads.stream().map(Thread::getState).toList()));
        bus.publish(event(EventStream.CLUSTER, 2));

        await(() -> assertEquals(2, threads.size()));
    }

    @Test
    void closeEndsThreadOfListenerThatSwallowsInterruption() {
        var threads = new CopyOnWriteArrayList<Thread>();
        bus.add(
                event -> {
                    threads.add(Thread.currentThread());
                    while (!Thread.interrupted()) {
                        LockSupport.park();
                    }
                },
                Set.of(EventStream.CLUSTER));
        bus.publish(event(EventStream.CLUSTER, 1));
        await(() -> assertEquals(1, threads.size()));

        bus.close();

        await(() -> assertFalse(threads.get(0).isAlive()));
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
    }

    private static void awaitLatch(CountDownLatch release) {
        try {
            release.await(60, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Event event(EventStream stream, long number) {
        return new Event(stream, number, Instant.EPOCH, EventType.NODE_STATUS, Severity.INFO, "n", "m", Map.of());
    }
}
