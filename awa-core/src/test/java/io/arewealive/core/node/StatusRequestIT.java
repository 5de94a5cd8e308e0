package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.StatusCodec;
import io.arewealive.core.network.Outsider;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.network.transport.PeerUsers;
import io.arewealive.core.network.transport.StatusClient;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends status requests to real nodes over TCP, from clients that are not nodes. */
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class StatusRequestIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int REQUEST_BYTES = 21;
    private static final byte[] MAGIC = {'A', 'W', 'A', 'q'};

    private static TestKeys own;
    private static TestKeys foreign;
    private static TestCluster keyed;
    private static TestCluster plain;

    @BeforeAll
    static void start(@TempDir Path home) {
        own = TestKeys.make(home.resolve("ours"));
        foreign = TestKeys.make(home.resolve("others"));
        plain = new TestCluster(home.resolve("plain"), Transport.TCP);
        keyed = new TestCluster(home.resolve("keyed"), Transport.TCP)
                .with("awa.security.keystore", own.directory().toString());
        for (boolean tls : new boolean[] {true, false}) {
            var cluster = cluster(tls).startAll(port(tls), "a", "b");
            awaiting().until(() -> cluster.sees("a", "b", NodeState.ONLINE));
            awaiting().until(() -> cluster.sees("b", "a", NodeState.ONLINE));
        }
    }

    @AfterAll
    static void close() {
        keyed.close();
        plain.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void respondsWithStatusOfNodeWithoutSideEffects(boolean tls) throws Exception {
        var cluster = cluster(tls);
        List<Event> events = new CopyOnWriteArrayList<>();
        cluster.nodes.values().forEach(node -> node.addListener(events::add));

        for (int i = 0; i < 10; i++) {
            assertShows(ask(keys(tls), port(tls), clusterId(tls)), "a");
            assertShows(ask(keys(tls), port(tls) + 1, clusterId(tls)), "b");
        }

        assertTrue(
                events.stream().noneMatch(event -> event.stream() == EventStream.LOCAL),
                () -> "the requests cause no local event: " + events);
        assertTrue(cluster.sees("a", "b", NodeState.ONLINE));
    }

    @Test
    @Tag("A20")
    void sendsNothingToClientsWithMissingOrForeignKeys() throws Exception {
        UUID id = clusterId(true);

        assertRefused(
                Optional.empty(), port(true), id, "it requires TLS: set awa.security.keystore to the cluster's keys");
        assertRefused(open(foreign), port(true), id, "keys: its certificate is not trusted by this cluster");
        awaiting().until(() -> hasProblem(true, "keys: "));
        assertRefused(open(own), port(false), clusterId(false), "keys: it has no keys itself");

        assertShows(ask(open(own), port(true), id), "a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("A20")
    void rejectsAndReportsRequestForOtherClusterOrVersion(boolean tls) throws Exception {
        assertRefused(keys(tls), port(tls), new UUID(6, 6), "it closed the connection: ");
        awaiting().until(() -> hasProblem(tls, "another cluster: a status request for " + new UUID(6, 6)));
        try (var outsider = Outsider.connect("127.0.0.71", port(tls), context(tls))) {
            outsider.write(
                    ByteBuffer.allocate(REQUEST_BYTES).put(MAGIC).put((byte) 9).array());
            assertDisconnects(outsider);
        }
        awaiting().until(() -> hasProblem(tls, "another protocol: a status request of version 9"));

        assertShows(ask(keys(tls), port(tls), clusterId(tls)), "a");
    }

    @Test
    void rejectsRequestsBeforeJoiningCluster(@TempDir Path home) {
        try (var single = new TestCluster(home, Transport.TCP)) {
            single.start("c", 17_816, false, 17_819); // no node listens there

            assertRefused(Optional.empty(), 17_816, new UUID(0, 0), "it closed the connection: ");
            assertRefused(Optional.empty(), 17_816, new UUID(4, 2), "it closed the connection: ");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("A20")
    void unfinishedRequestsDelayNoOtherClient(boolean tls) throws Exception {
        List<Outsider> unfinished = new ArrayList<>();
        try {
            for (int i = 0; i < 15; i++) {
                Outsider each = Outsider.connect("127.0.0.72", port(tls), context(tls));
                unfinished.add(each);
                each.write(MAGIC);
            }

            long before = System.nanoTime();
            assertShows(ask(keys(tls), port(tls), clusterId(tls)), "a");
            assertTrue(System.nanoTime() - before < TIMEOUT.toNanos());

            for (Outsider each : unfinished) {
                assertDisconnects(each);
            }
            assertTrue(cluster(tls).sees("b", "a", NodeState.ONLINE));
        } finally {
            for (Outsider each : unfinished) {
                each.close();
            }
        }
    }

    private static void assertShows(ClusterStatus status, String viewer) {
        assertEquals(viewer, status.viewer());
        assertTrue(status.quorum());
        assertTrue(status.nodes().stream().allMatch(node -> node.state() == NodeState.ONLINE), status::toString);
    }

    private static ClusterStatus ask(Optional<ClusterKeys> keys, int port, UUID clusterId) throws IOException {
        return StatusCodec.decode(new StatusClient(keys, PeerUsers.ANY, TIMEOUT).ask("127.0.0.1", port, clusterId));
    }

    private static void assertRefused(Optional<ClusterKeys> keys, int port, UUID clusterId, String why) {
        var refused = assertThrows(IOException.class, () -> ask(keys, port, clusterId));
        assertTrue(refused.getMessage().startsWith(why), refused::toString);
    }

    private static void assertDisconnects(Outsider outsider) throws IOException {
        try {
            assertEquals(0, outsider.readResponse(5_000).length, "the node disconnects without a response");
        } catch (SocketException e) {
            // a reset also closes the connection
        }
    }

    private static boolean hasProblem(boolean tls, String text) {
        return cluster(tls).node("a").status().problems().stream()
                .anyMatch(problem -> problem.message().contains(text));
    }

    /** Reads the cluster id from the same file as the commands. */
    private static UUID clusterId(boolean tls) {
        Path directory = cluster(tls).directoryOf("a");
        awaiting()
                .until(() -> KnownNodes.read(directory)
                        .filter(known -> known.nodes().size() == 2)
                        .isPresent());
        return KnownNodes.read(directory).orElseThrow().clusterId();
    }

    private static Optional<ClusterKeys> keys(boolean tls) throws IOException {
        return tls ? open(own) : Optional.empty();
    }

    private static Optional<ClusterKeys> open(TestKeys keys) throws IOException {
        return Optional.of(ClusterKeys.open(
                keys.directory().resolve("cluster.p12"),
                Files.readString(keys.directory().resolve("cluster.password")).strip(),
                InstantSource.system()));
    }

    private static Optional<SSLContext> context(boolean tls) throws Exception {
        return tls ? Optional.of(own.context()) : Optional.empty();
    }

    private static TestCluster cluster(boolean tls) {
        return tls ? keyed : plain;
    }

    private static int port(boolean tls) {
        return tls ? 17_800 : 17_810;
    }
}
