package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.config.ConfigException;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.event.EventStream;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class HealthChecksIT {
    private static final HealthOptions QUICK =
            HealthOptions.DEFAULT.withInterval(Duration.ofMillis(100)).withTimeout(Duration.ofSeconds(30));

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void create() {
        cluster = new TestCluster(directory, ChannelOptions.Transport.TCP).withLongLease();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Awa startOne() {
        return cluster.startAll(Ports.free(), "a").node("a");
    }

    private List<String> rows(String viewer) {
        return cluster.node(viewer).status().sections().of(Section.HEALTH_CHECKS).stream()
                .map(row -> (row.name() + " " + row.node() + " " + row.state().word() + " " + row.text()).strip())
                .toList();
    }

    private static List<String> names(List<NodeStatus> nodes) {
        return nodes.stream().map(NodeStatus::name).toList();
    }

    @Test
    @Tag("smoke")
    void peersSeeHealthReleaseAndTags() {
        cluster.with("awa.node.release", "1.4.2")
                .with("awa.node.tags.team", "shop")
                .with("awa.notify.hold", "0ms");
        int port = Ports.free();
        Awa a = cluster.startAll(port, "a").node("a");
        Awa b = cluster.start("b", Ports.free(), false, port);
        List<String> events = new CopyOnWriteArrayList<>();
        a.addPeerListener(event -> events.add(event.type() + " " + event.node().name()));
        a.healthCheck("queue", QUICK.asEssential(), () -> HealthResult.UP);
        HealthReporter queue = b.healthReporter("queue", QUICK.asEssential());
        queue.report(HealthResult.UP);
        awaiting()
                .until(() -> names(a.peers("team")).equals(List.of("a", "b"))
                        && rows("a").equals(List.of("queue a up", "queue b up")));
        assertEquals(Optional.of("1.4.2"), cluster.seen("a", "b").info().release());

        b.setTag("http", "https://user:secret@b.test:8443");
        awaiting().until(() -> !a.peers("http").isEmpty() && events.contains("TAGS_CHANGED b"));
        assertEquals(
                "https://******@b.test:8443",
                a.peers("http").get(0).info().tags().get("http"));
        events.clear();

        queue.report(HealthResult.down("no connection to\namqp://guest:secret@queue.test"));
        awaiting()
                .until(() -> events.contains("HEALTH_CHANGED b")
                        && names(a.peers("team")).equals(List.of("a")));
        assertEquals(
                "queue b down no connection to amqp://******@queue.test",
                rows("a").get(1));
        awaiting().until(() -> alerts(a).equals(List.of("warning health check queue")));

        b.close();
        awaiting().until(() -> events.contains("LEFT b") && rows("a").equals(List.of("queue a up")));
    }

    private static List<String> alerts(Awa awa) {
        return awa.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                .filter(event -> event.subject().startsWith("health check") && event.severity() != Severity.INFO)
                .map(event -> event.severity().word() + " " + event.subject())
                .toList();
    }

    @Test
    void exceptionErrorAndNullMeanDown() {
        Awa awa = startOne();

        awa.healthCheck("a", QUICK, () -> {
            throw new IllegalStateException("jdbc:x://db.test/shop?password=secret");
        });
        awa.healthCheck("b", QUICK, () -> {
            throw new NoClassDefFoundError("Driver");
        });
        awa.healthCheck("c", QUICK, () -> null);

        awaiting()
                .untilAsserted(() -> assertEquals(
                        List.of(
                                "a a down java.lang.IllegalStateException: jdbc:x://db.test/shop?password=******",
                                "b a down java.lang.NoClassDefFoundError: Driver",
                                "c a down java.lang.NullPointerException: the check has returned null"),
                        rows("a")));
    }

    @Test
    void hungCallIsNeitherInterruptedNorJoinedByAnother() {
        Awa awa = startOne();
        var release = new CountDownLatch(1);
        var calls = new AtomicInteger();
        var interrupts = new AtomicInteger();
        HealthCheck hanging = () -> {
            calls.incrementAndGet();
            try {
                release.await();
            } catch (InterruptedException e) {
                interrupts.incrementAndGet();
            }
            return HealthResult.UP;
        };
        HealthOptions impatient = QUICK.withTimeout(Duration.ofMillis(200));
        HealthReporter first = awa.healthCheck("queue", impatient, hanging);
        awaiting().until(() -> calls.get() == 1 && rows("a").equals(List.of("queue a down no result within 200 ms")));

        first.close();
        awaiting().until(() -> rows("a").isEmpty());
        awa.healthCheck("queue", impatient, hanging);
        awaiting().until(() -> rows("a").equals(List.of("queue a down no result within 200 ms")));
        assertEquals(1, calls.get());

        release.countDown();
        awaiting().until(() -> rows("a").equals(List.of("queue a up")));
        assertEquals(0, interrupts.get());
    }

    @Test
    void pushedResultWinsOverEarlierCall() throws InterruptedException {
        Awa awa = startOne();
        var begun = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        var calls = new AtomicInteger();
        var second = new CountDownLatch(1);
        HealthReporter queue = awa.healthCheck("queue", QUICK, () -> {
            begun.countDown();
            (calls.incrementAndGet() == 1 ? release : second).await();
            return HealthResult.UP;
        });
        begun.await();

        queue.report(HealthResult.down("closed"));
        release.countDown();

        awaiting().until(() -> calls.get() == 2 && rows("a").equals(List.of("queue a down closed")));
        second.countDown();
    }

    @Test
    void excessIsRefusedWithItsLimit() {
        Awa awa = startOne();
        IntStream.range(0, 64).forEach(i -> awa.healthReporter("c" + i, HealthOptions.DEFAULT));
        IntStream.range(0, 32).forEach(i -> awa.setTag("t" + i, ""));

        assertRefused("already has 64 checks", () -> awa.healthReporter("more", HealthOptions.DEFAULT));
        assertRefused("already has the health check c1", () -> awa.healthReporter("c1", HealthOptions.DEFAULT));
        assertRefused("already has 32 tags", () -> awa.setTag("more", ""));
        assertRefused("at most 256", () -> awa.setTag("t1", "x".repeat(257)));
        assertRefused("control characters", () -> awa.setTag("t1", "a\nb"));
        assertRefused("letters, digits", () -> awa.setTag("a b", ""));
        awa.removeTag("t0");
        awa.setTag("more", "fits");
        awaiting().until(() -> !awa.peers("more").isEmpty());
    }

    @Test
    void tooManyConfiguredTagsAreASettingsError() {
        IntStream.range(0, 33).forEach(i -> cluster.with("awa.node.tags.t" + i, "x"));

        String message = assertThrows(ConfigException.class, this::startOne).getMessage();

        assertTrue(message.contains("a node can have 32 tags, but 33 are set"), message);
    }

    @Test
    void closeLeavesNoThread() {
        Awa awa = cluster.startAll(Ports.free(), "health-leftovers").node("health-leftovers");
        awa.healthCheck("queue", QUICK, () -> HealthResult.UP);
        awa.addPeerListener(event -> {});
        awaiting().until(() -> rows("health-leftovers").equals(List.of("queue health-leftovers up")));

        awa.close();

        awaiting()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().endsWith("health-leftovers")));
        assertThrows(IllegalStateException.class, () -> awa.healthReporter("late", HealthOptions.DEFAULT));
    }

    private static void assertRefused(String reason, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
