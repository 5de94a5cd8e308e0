package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.Server;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Suspends a server with SIGSTOP and resumes it later. A short pause goes unnoticed. After a longer one, the others have replaced the
 * server, and it attributes the outage to its own pause.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class SuspendedIT {

    private LaunchedCluster cluster;
    private int writes;

    @BeforeAll
    void start(@TempDir Path home) {
        cluster = LaunchedCluster.of(home, 3);
        await("three voters")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> status(cluster.server(1)).voters().size() == 3);
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pauseOf300MillisecondsGoesUnnoticed(boolean isLeader) throws Exception {
        LaunchedServer victim = victim(isLeader);
        ClusterStatus before = status(other(victim));
        List<Long> statusEvents = lastEvents(EventType.NODE_STATUS);

        suspend(victim, Duration.ofMillis(300));
        write(victim);
        write(other(victim));

        assertEquals(statusEvents, lastEvents(EventType.NODE_STATUS), "no server was suspected, not even briefly");
        assertEquals(before.term(), status(other(victim)).term());
    }

    @ParameterizedTest
    @Tag("A17")
    @ValueSource(booleans = {true, false})
    void replacesServerPausedFor2Seconds(boolean isLeader) throws Exception {
        assertReplacedAndReturns(isLeader, Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void replacesServerPausedFor30Seconds(boolean isLeader) throws Exception {
        assertReplacedAndReturns(isLeader, Duration.ofSeconds(30));
    }

    private void assertReplacedAndReturns(boolean isLeader, Duration time) throws Exception {
        LaunchedServer victim = victim(isLeader);
        long pid = victim.pid();
        LaunchedServer observer = other(victim);
        long before = lastEvents(EventType.NODE_STATUS).get(cluster.servers().indexOf(victim));
        long start = System.nanoTime();
        victim.signal("STOP");
        try {
            await("the suspended server is reported offline")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> statusOf(victim, observer).state() == NodeState.OFFLINE);
            String reason = statusOf(victim, observer).reason();
            assertTrue(reason.startsWith("unreachable"), reason); // also flapping, after the other tests
            await("another server is the leader")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> status(observer)
                            .leader()
                            .filter(name -> !name.equals(victim.name()))
                            .isPresent());
            assertLocalStatusComesFromOtherServers(victim);
            write(observer);
            await("the end of the pause")
                    .atMost(time.plusSeconds(60))
                    .until(() -> System.nanoTime() - start >= time.toNanos());
        } finally {
            victim.signal("CONT");
        }
        cluster.awaitAllOnline();

        for (LaunchedServer viewer : cluster.servers()) {
            await(viewer.name() + " shows the reason")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> statusOf(victim, viewer).reason().startsWith("paused "));
        }
        assertEquals(pid, victim.pid());
        List<Event> falseReports = eventsSince(victim, before).stream()
                .filter(event -> "offline".equals(event.details().get("to")))
                .toList();
        assertEquals(List.of(), falseReports, "it reports no other server as offline because of its own pause");
        write(victim);
        await("equal node tables")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> Picture.of(victim).equals(Picture.of(observer)));
    }

    /** An operator on the host of the suspended server gets the status from the other servers. */
    private static void assertLocalStatusComesFromOtherServers(LaunchedServer victim) {
        long begin = System.nanoTime();
        LaunchedServer.Result shown = victim.awa("status");
        Duration taken = Duration.ofNanos(System.nanoTime() - begin);

        assertEquals(2, shown.code(), shown::toString);
        assertTrue(shown.err().contains("has not responded yet and may be hung"), shown::toString);
        assertTrue(shown.err().contains("awa: asked db-"), shown::toString);
        assertTrue(
                shown.out().lines().anyMatch(line -> line.matches(victim.name() + " .* Offline .*")), shown::toString);
        assertTrue(taken.toMillis() < 30_000, taken::toString); // about 1.5 s on an idle machine
    }

    private void suspend(LaunchedServer host, Duration time) throws Exception {
        host.signal("STOP");
        long start = System.nanoTime();
        try {
            await().pollInterval(Duration.ofMillis(5)).until(() -> System.nanoTime() - start >= time.toNanos());
        } finally {
            host.signal("CONT");
        }
    }

    private LaunchedServer victim(boolean isLeader) {
        String leader = status(cluster.server(1)).leader().orElseThrow();
        return cluster.servers().stream()
                .filter(host -> host.name().equals(leader) == isLeader)
                .findFirst()
                .orElseThrow();
    }

    private LaunchedServer other(LaunchedServer host) {
        return cluster.servers().stream()
                .filter(each -> each != host)
                .findFirst()
                .orElseThrow();
    }

    private void write(LaunchedServer host) {
        try (Server server = host.connect()) {
            String name = "row-" + ++writes;
            await("a write through " + host.name())
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> server.nodes().add(name, "127.1.0.1", writes) instanceof Outcome.Done
                            || server.nodes().find(name).isPresent());
        }
    }

    private List<Long> lastEvents(EventType type) {
        return cluster.servers().stream()
                .map(host -> events(host).stream()
                        .filter(event -> event.type() == type)
                        .mapToLong(Event::number)
                        .max()
                        .orElse(0))
                .toList();
    }

    private static List<Event> events(LaunchedServer host) {
        return eventsSince(host, 0);
    }

    private static List<Event> eventsSince(LaunchedServer host, long number) {
        try (Server server = host.connect()) {
            return server.events().since(EventStream.LOCAL, number, 1_000);
        }
    }

    private static ClusterStatus status(LaunchedServer viewer) {
        try (Server server = viewer.connect()) {
            return server.refreshStatus(Duration.ofMillis(500));
        }
    }

    private static NodeStatus statusOf(LaunchedServer host, LaunchedServer viewer) {
        return status(viewer).nodes().stream()
                .filter(node -> node.name().equals(host.name()))
                .findFirst()
                .orElseThrow();
    }
}
