package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Receives events through two real connectors that show the same events, like two servers of a cluster. */
class RemoteEventsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = new FakeAwa("demo", "web-1");
    private final List<JmxServer> connectors = new ArrayList<>();
    private final List<Supplier<RemoteServer>> servers = new ArrayList<>();
    private final List<Event> received = new CopyOnWriteArrayList<>();
    private AutoCloseable extension;
    private RemoteAwa remote;

    @BeforeEach
    void connect() throws Exception {
        extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, server));
        for (int i = 0; i < 2; i++) {
            var connector = JmxServer.start(server);
            connectors.add(connector);
            servers.add(() -> new RemoteServer(connector.url().toString(), "operator", "secret"));
        }
        remote = RemoteAwa.connect(servers, TIMEOUT);
    }

    @AfterEach
    void disconnect() throws Exception {
        remote.close();
        for (var connector : connectors) {
            connector.close();
        }
        extension.close();
    }

    @Test
    void followerReceivesEachEventOnceWhenServerIsLost() {
        emit(3);
        try (var follower = remote.follow(EventStream.CLUSTER, 1, received::add)) {
            awaitNumbers(2, 3);

            emit(2);
            awaitNumbers(2, 5);
            connectors.get(0).kill();
            emit(20);
            awaitNumbers(2, 25);

            assertEquals(awa.events().since(EventStream.CLUSTER, 1, 100), received);
            Awaitility.await().atMost(TIMEOUT).until(() -> follower.number() == 25);
        }
    }

    @Test
    void slowFollowerLosesNoEvent() throws Exception {
        var release = new CountDownLatch(1);
        try (var follower = remote.follow(EventStream.CLUSTER, 0, event -> {
            try {
                release.await();
            } catch (InterruptedException e) {
                throw new AssertionError("a listener is not interrupted", e);
            }
            received.add(event);
        })) {
            emit(2_500);
            assertEquals(0, follower.number());

            release.countDown();

            awaitNumbers(1, 2_500);
        }
    }

    @Test
    void followerContinuesAfterExceptionOfListener() {
        try (var follower = remote.follow(EventStream.CLUSTER, 0, event -> {
            received.add(event);
            throw new IllegalStateException("planted");
        })) {
            emit(3);

            awaitNumbers(1, 3);
            Awaitility.await().atMost(TIMEOUT).until(() -> follower.number() == 3);
        }
    }

    @Test
    void followsLocalEventsOnlyWithOneServer() {
        assertThrows(IllegalArgumentException.class, () -> remote.follow(EventStream.LOCAL, 0, received::add));

        try (var one = RemoteAwa.connect(servers.subList(0, 1), TIMEOUT);
                var follower = one.follow(EventStream.LOCAL, 0, received::add)) {
            awa.emit(EventStream.LOCAL, EventType.QUORUM, "cluster", "seen here");

            Awaitility.await().atMost(TIMEOUT).until(() -> received.size() == 1);
            Awaitility.await().atMost(TIMEOUT).until(() -> follower.number() == 1);
        }
    }

    @Test
    void closeEndsWaitingThread() {
        remote.follow(EventStream.CLUSTER, 0, received::add);
        Awaitility.await().atMost(TIMEOUT).until(RemoteEventsIT::hasFollowerThread);

        remote.close();

        Awaitility.await().atMost(TIMEOUT).until(() -> !hasFollowerThread());
        assertThrows(IllegalStateException.class, () -> remote.follow(EventStream.CLUSTER, 0, received::add));
    }

    @Test
    void pendingRequestEndsWhenBeansAreRemoved() throws Exception {
        try (var follower = remote.follow(EventStream.CLUSTER, 0, received::add)) {
            Awaitility.await().atMost(TIMEOUT).until(RemoteEventsIT::hasFollowerThread);
            extension.close();

            extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, server));
            emit(1);

            awaitNumbers(1, 1);
            assertFalse(received.isEmpty(), follower::toString);
        }
    }

    private void emit(int times) {
        for (int i = 0; i < times; i++) {
            awa.emit(EventStream.CLUSTER, EventType.LEADER, "web-1", "agreed");
        }
    }

    private void awaitNumbers(long first, long last) {
        List<Long> expected = LongStream.rangeClosed(first, last).boxed().toList();
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertEquals(
                        expected, received.stream().map(Event::number).toList()));
    }

    private static boolean hasFollowerThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("awa-events-"));
    }
}
