package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.arewealive.command.Outcome;
import io.arewealive.core.network.Outsider;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serial;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attacks on real nodes over TCP. A control in each test shows that the attack reaches the node, or that it would work otherwise. */
@Tag("A20")
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class OutsiderIT {

    private static final int TWO_BILLION = 1_900_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final AtomicBoolean EXECUTED = new AtomicBoolean();

    @TempDir
    private static Path keysHome;

    private static TestKeys own;

    @TempDir
    private Path home;

    @BeforeAll
    static void makeKeys() {
        own = TestKeys.make(keysHome.resolve("ours"));
    }

    @Test
    @Tag("C11")
    void rejectsMissingForeignAndExpiredCertificates() throws Exception {
        SSLContext none = Outsider.trustingAll();
        SSLContext foreign = TestKeys.make(keysHome.resolve("foreign")).context();
        SSLContext expired = own.trustAnother("expired", "-3d", 1);
        SSLContext valid = own.trustAnother("fresh", "-3d", 30);
        try (var cluster = cluster(Optional.of(own)).startAll(17_700, "a")) {
            assertRefused(cluster, "127.0.0.11", none, "keys: it does not speak TLS with the keys of this cluster");
            assertRefused(cluster, "127.0.0.12", foreign, "keys: its certificate is not trusted by this cluster");
            assertRefused(cluster, "127.0.0.13", expired, "keys: its certificate is not valid now");
            assertStays(cluster, "127.0.0.14", own.context());
            assertStays(cluster, "127.0.0.15", valid); // differs from the expired one only in its date
            assertWorks(cluster);
            assertEquals(2, cluster.node("a").nodes().list().size(), "one node and one added row");
        }
    }

    @Test
    @Tag("C11")
    void rejectsReplayedAndCorruptedData() throws Exception {
        try (var cluster = cluster(Optional.of(own)).startAll(17_760, "a")) {
            byte[] recorded;
            try (var wire = new Wire("127.0.0.16", 17_760);
                    var member = Outsider.tls("127.0.0.1", wire.port(), own.context())) {
                member.sendHandshake().send(Outsider.bytesThatClaim(TWO_BILLION));
                awaiting()
                        .until(() ->
                                hasProblem(cluster, "127.0.0.16", "bytes in a packet of")); // the client was admitted
                recorded = wire.received();
            }

            try (var replayed = Outsider.plain("127.0.0.17", 17_760)) {
                replayed.write(recorded);
                awaiting().until(() -> hasProblem(cluster, "127.0.0.17", "keys: it does not speak TLS"));
            }
            try (var wire = new Wire("127.0.0.18", 17_760)) {
                wire.corrupt(); // the client notices the change, and may disconnect before the node reads the reason
                assertEnded(() -> Outsider.tls("127.0.0.1", wire.port(), own.context())
                        .sendHandshake()
                        .readResponse(60_000));
            }
            try (var wire = new Wire("127.0.0.19", 17_760);
                    var member = Outsider.tls("127.0.0.1", wire.port(), own.context())) {
                wire.corrupt();
                assertEnded(() -> member.sendHandshake().readResponse(60_000));
            }
            assertWorks(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neverDeserializesObjects(boolean tls) throws Exception {
        Optional<TestKeys> keys = keys(tls);
        byte[] packet = Outsider.object(new Marker());
        EXECUTED.set(false);
        try (var cluster = cluster(keys).startAll(17_710, "a");
                var outsider = Outsider.connect("127.0.0.21", 17_710, context(keys))) {
            outsider.sendHandshake().send(packet);
            outsider.send(Outsider.objectInBytes(new Marker()));

            awaiting().until(() -> hasProblem(cluster, "127.0.0.21", "malformed: "));
            assertFalse(EXECUTED.get(), "readObject ran");
            assertWorks(cluster);
        }
        deserialize(packet);
        assertTrue(EXECUTED.get(), "deserializing the same bytes would execute code");
    }

    @Test
    void allocatesNoMemoryForClaimedLengths() throws Exception {
        try (var keyed = SmallNode.start(home.resolve("keyed"), Optional.of(own.directory()), 17_720);
                var plain = SmallNode.start(home.resolve("plain"), Optional.empty(), 17_725)) {
            assertIgnoresClaimedLengths(keyed.awaitUp(), context(Optional.of(own)));
            assertIgnoresClaimedLengths(plain.awaitUp(), Optional.empty());
        }
    }

    private static void assertIgnoresClaimedLengths(SmallNode node, Optional<SSLContext> context) throws IOException {
        try (var outsider = Outsider.connect("127.0.0.31", node.port(), context)) {
            outsider.sendHandshake().sendLength(TWO_BILLION);
            assertDisconnects(outsider);
        }
        assertEquals("Done", node.write("after-a-length"));
        try (var outsider = Outsider.connect("127.0.0.31", node.port(), context)) {
            outsider.sendHandshake().send(Outsider.bytesThatClaim(TWO_BILLION));
            outsider.send(Outsider.headerThatClaims(TWO_BILLION));
            outsider.send(Outsider.membersThatClaim(TWO_BILLION));
            outsider.sendLength(TWO_BILLION); // the node disconnects here, so it has read everything before
            assertDisconnects(outsider);
        }
        assertEquals("Done", node.write("after-the-others"));
    }

    @Test
    @Tag("long")
    void ignores100000RandomFrames() throws Exception {
        assertIgnoresRandomFrames(100_000);
    }

    @Test
    @Tag("long")
    @Timeout(600)
    void ignoresOneMillionRandomFrames() throws Exception {
        assertIgnoresRandomFrames(1_000_000);
    }

    private void assertIgnoresRandomFrames(int frames) throws Exception {
        for (boolean tls : new boolean[] {false, true}) {
            Optional<TestKeys> keys = keys(tls);
            var lines = new LogLines("refused");
            try (var cluster = cluster(keys).startAll(tls ? 17_730 : 17_735, "a", "b");
                    var attack = new Background()) {
                int port = tls ? 17_730 : 17_735;
                cluster.awaitConverged("a", "b");
                long term = cluster.node("a").status().term();
                List<Event> events = watch(cluster);
                Future<?> done = attack.run(
                        tls ? () -> sendNoiseWithoutKeys(port, frames) : () -> sendNoiseToParser(port, frames));
                do {
                    assertWorks(cluster);
                } while (!done.isDone());
                done.get();
                awaiting().until(() -> hasProblem(cluster, "127.0.0.41", tls ? "keys: " : "malformed: "));
                assertNoNodeLost(cluster, events);
                assertEquals(term, cluster.node("a").status().term(), "the leader remains the same");
            } finally {
                lines.close();
            }
            assertTrue(lines.count() <= 20, () -> lines.count() + " lines in the log");
        }
    }

    private static Void sendNoiseToParser(int port, int frames) throws IOException {
        Random random = new Random(frames);
        for (int sent = 0; sent < frames; ) {
            try (var outsider = Outsider.plain("127.0.0.41", port).sendHandshake()) {
                for (; sent < frames; sent += 100) {
                    outsider.write(Outsider.noise(random, 100));
                }
            } catch (SocketException e) {
                sent += 100; // the node disconnects after too many invalid frames
            }
        }
        return null;
    }

    /** A node with keys disconnects at the first frame, so each connection sends many at once. */
    private static Void sendNoiseWithoutKeys(int port, int frames) throws IOException {
        byte[] thousand = Outsider.noise(new Random(frames), 1_000);
        for (int sent = 0; sent < frames; sent += 1_000) {
            try (var outsider = Outsider.plain("127.0.0.41", port)) {
                outsider.write(thousand);
                outsider.readResponse(5_000);
            } catch (SocketException e) {
                // the node disconnected before it had read everything
            }
        }
        return null;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void admitsNodesDespite1000SilentConnections(boolean tls) throws Exception {
        assertAdmitsNodesDespiteSilentConnections(tls, 1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void admitsNodesDespite5000SilentConnections(boolean tls) throws Exception {
        assertAdmitsNodesDespiteSilentConnections(tls, 5_000);
    }

    private void assertAdmitsNodesDespiteSilentConnections(boolean tls, int connections) throws Exception {
        var os = ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class);
        assumeTrue(
                os.getMaxFileDescriptorCount() > 3L * connections,
                () -> "needs ulimit -n above " + 3L * connections + ", is " + os.getMaxFileDescriptorCount());
        int port = tls ? 17_740 : 17_745;
        try (var cluster = cluster(keys(tls)).startAll(port, "a", "b");
                var attack = new Background()) {
            List<Event> events = watch(cluster);
            try (var connectionFlood = new SilentConnections(port, connections)) {
                var floods = connectionFlood.begin(attack);
                awaiting().until(connectionFlood::isComplete);
                awaiting().until(() -> hasProblem(cluster, "127.0.0.51", "unfinished handshakes from this address"));
                assertWorks(cluster);
                assertJoins(cluster, "meanwhile", port + 2, port);
                assertTrue(floods.stream().noneMatch(Future::isDone), "the flood of connections continues");
                connectionFlood.end();
                for (var flood : floods) {
                    flood.get();
                }
            }
            assertJoins(cluster, "after", port + 3, port);
            assertWorks(cluster);
            assertNoNodeLost(cluster, events);
        }
    }

    @Test
    void limitsConnectionsThatStaySilentAfterGreeting() throws Exception {
        List<Outsider> clients = new ArrayList<>();
        try (var cluster = cluster(Optional.empty()).startAll(17_750, "a", "b")) {
            List<Event> events = watch(cluster);
            while (clients.size() < 300) {
                for (int i = 0; i < 10; i++) {
                    clients.add(Outsider.plain("127.0.0.7" + i, 17_750).sendHandshake());
                }
                awaiting().until(() -> readers() >= Math.min(clients.size(), 256));
            }
            assertDisconnects(clients.get(0));
            assertThrows(
                    SocketTimeoutException.class,
                    () -> clients.get(299).readResponse(50),
                    "the newest connections stay open");
            awaiting().until(() -> readers() <= 256 + 1);
            assertJoins(cluster, "meanwhile", 17_752, 17_750);
            assertWorks(cluster);
            assertNoNodeLost(cluster, events);
        } finally {
            for (Outsider each : clients) {
                each.close();
            }
        }
    }

    /** The number of connections from which node a reads, each with its own thread. */
    private static long readers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("awa-channel-a-receive-"))
                .count();
    }

    private static void assertDisconnects(Outsider outsider) throws IOException {
        try {
            assertEquals(0, outsider.readResponse(5_000).length, "the node disconnects without a response");
        } catch (SocketException e) {
            // a reset also closes the connection
        }
    }

    private static void assertJoins(TestCluster cluster, String name, int port, int joinPort) throws Exception {
        assertTrue(cluster.start(name, port, false, joinPort).awaitJoined(Duration.ofSeconds(60)), name);
    }

    private static void assertEnded(Executable conversation) {
        IOException ended = assertThrows(IOException.class, conversation);
        assertFalse(ended instanceof SocketTimeoutException, ended::toString);
    }

    private static void assertRefused(TestCluster cluster, String from, SSLContext context, String why) {
        assertThrows(
                IOException.class,
                () -> {
                    try (var outsider = Outsider.tls(from, 17_700, context)) {
                        byte[] heard = outsider.sendHandshake().readResponse(5_000);
                        assertEquals(0, heard.length, "a rejected client receives no data");
                        throw new IOException("disconnected");
                    } catch (SocketTimeoutException e) {
                        throw new AssertionError("the client was admitted", e);
                    }
                },
                why);
        awaiting().until(() -> hasProblem(cluster, from, why));
    }

    /** Asserts that the node admits the client: it reads and checks what the client sends. */
    private static void assertStays(TestCluster cluster, String from, SSLContext context) throws IOException {
        try (var outsider = Outsider.tls(from, 17_700, context).sendHandshake()) {
            outsider.send(Outsider.bytesThatClaim(TWO_BILLION));
            awaiting().until(() -> hasProblem(cluster, from, "bytes in a packet of"));
            assertThrows(SocketTimeoutException.class, () -> outsider.readResponse(50), "the connection stays open");
        }
    }

    /** Asserts that the cluster applies a write and that all nodes respond in time. */
    private static void assertWorks(TestCluster cluster) {
        var node = cluster.node("a");
        String row = "row-" + UUID.randomUUID();
        assertInstanceOf(
                Outcome.Done.class,
                node.nodes().add(node.nodes().newCommandId(), row.substring(0, 30), "127.1.0.1", 1, TIMEOUT));
        long before = System.nanoTime();
        long online = node.refreshStatus(TIMEOUT).summary().online();
        assertTrue(System.nanoTime() - before <= TIMEOUT.toNanos(), "the request exceeded its timeout");
        assertEquals(cluster.nodes.size(), online);
    }

    private static List<Event> watch(TestCluster cluster) {
        List<Event> events = new CopyOnWriteArrayList<>();
        cluster.nodes.values().forEach(node -> node.addListener(events::add));
        return events;
    }

    private static void assertNoNodeLost(TestCluster cluster, List<Event> events) {
        assertTrue(
                events.stream()
                        .filter(event -> event.stream() == EventStream.LOCAL)
                        .filter(event -> event.type() == EventType.NODE_STATUS)
                        .noneMatch(event -> !"online".equals(event.details().get("to"))),
                events::toString);
        assertTrue(cluster.sees("a", "b", NodeState.ONLINE));
        assertTrue(cluster.sees("b", "a", NodeState.ONLINE));
    }

    private static Optional<TestKeys> keys(boolean tls) {
        return tls ? Optional.of(own) : Optional.empty();
    }

    private static Optional<SSLContext> context(Optional<TestKeys> keys) throws Exception {
        return keys.isPresent() ? Optional.of(keys.get().context()) : Optional.empty();
    }

    private TestCluster cluster(Optional<TestKeys> keys) {
        var cluster =
                new TestCluster(home.resolve(keys.isPresent() ? "tls" : "plain"), Transport.TCP).withLongTimeout();
        keys.ifPresent(
                each -> cluster.with("awa.security.keystore", each.directory().toString()));
        return cluster;
    }

    private static boolean hasProblem(TestCluster cluster, String from, String text) {
        return cluster.node("a").status().problems().stream()
                .anyMatch(problem -> problem.message().contains("from " + from)
                        && problem.message().contains(text));
    }

    private static void deserialize(byte[] packet) throws IOException, ClassNotFoundException {
        for (int at = 0; at + 1 < packet.length; at++) {
            if (packet[at] == (byte) 0xac && packet[at + 1] == (byte) 0xed) {
                new ObjectInputStream(new ByteArrayInputStream(packet, at, packet.length - at)).readObject();
                return;
            }
        }
        throw new IOException("no serialized object in the packet");
    }

    /** Keeps this many connections open that send nothing. When there are enough, it replaces the oldest ones. */
    private static final class SilentConnections implements AutoCloseable {

        private static final int THREADS = 16;
        private static final int CONNECT_MILLIS = 200;

        private final int port;
        private final int target;
        private final AtomicInteger connected = new AtomicInteger();
        private volatile boolean ended;

        SilentConnections(int port, int target) {
            this.port = port;
            this.target = target;
        }

        boolean isComplete() {
            return connected.get() >= target;
        }

        List<Future<Void>> begin(Background attack) {
            return IntStream.range(0, THREADS)
                    .mapToObj(i -> attack.run(this::keepConnected))
                    .toList();
        }

        private Void keepConnected() throws IOException {
            Deque<Outsider> connections = new ArrayDeque<>();
            try {
                while (!ended) {
                    connect().ifPresent(connections::add);
                    if (connections.size() > target / THREADS + 1) {
                        connections.remove().close();
                    }
                }
            } finally {
                for (Outsider each : connections) {
                    each.close();
                }
            }
            return null;
        }

        private Optional<Outsider> connect() throws IOException {
            try {
                Outsider next = Outsider.plain("127.0.0.51", port, CONNECT_MILLIS);
                connected.incrementAndGet();
                return Optional.of(next);
            } catch (SocketTimeoutException e) {
                return Optional.empty(); // too many connections wait to be accepted
            }
        }

        void end() {
            ended = true;
        }

        @Override
        public void close() {
            end();
        }
    }

    /** Threads that run an attack during the test. */
    private static final class Background implements AutoCloseable {

        private final ExecutorService threads = Executors.newCachedThreadPool();

        Future<Void> run(Callable<Void> attack) {
            return threads.submit(attack);
        }

        @Override
        public void close() {
            threads.shutdownNow();
        }
    }

    /** Records its deserialization. */
    private static final class Marker implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;

        @Serial
        private void readObject(ObjectInputStream in) {
            EXECUTED.set(true);
        }
    }
}
