package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.exec.Execution;
import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class RemoteAwaIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = FakeAwa.threeNodes();
    private AutoCloseable extension;
    private JmxServer connector;
    private RemoteAwa remote;

    @BeforeEach
    void connect() throws Exception {
        extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, server));
        connector = JmxServer.start(server);
        remote = RemoteAwa.connect(connector.url(), "operator", "secret", TIMEOUT);
    }

    @AfterEach
    void disconnect() throws Exception {
        remote.close();
        connector.close();
        extension.close();
    }

    @Test
    void returnsPublishedStatus() {
        assertEquals(awa.status(), remote.status());
        assertEquals(awa.status(), remote.refreshStatus(Duration.ofSeconds(1)));
    }

    @Test
    void returnsNodeTableAndChanges() {
        var nodes = remote.nodes();

        assertEquals(awa.nodes().version(), nodes.version());
        assertEquals(awa.nodes().hash(), nodes.hash());
        assertEquals(awa.nodes().list(), nodes.list());
        assertEquals(awa.nodes().find("web-2"), nodes.find("web-2"));
        assertEquals(awa.nodes().changesSince(1, 100), nodes.changesSince(1, 100));
        assertEquals(
                1,
                assertInstanceOf(ChangesSince.Changes.class, nodes.changesSince(0, 1))
                        .changes()
                        .size());
    }

    @Test
    void returnsWholeTableAfterCompaction() {
        awa.nodes().compactTo(2);

        assertInstanceOf(ChangesSince.Snapshot.class, remote.nodes().changesSince(1, 100));
        assertEquals(awa.nodes().changesSince(1, 100), remote.nodes().changesSince(1, 100));
    }

    @Test
    void returnsOutcomeOfServer() {
        var commandId = CommandId.madeAt(1);
        var nodes = remote.nodes();
        var id = awa.nodes().find("web-2").orElseThrow().id();

        assertEquals(
                new Outcome.Done(commandId, 4, false, 2),
                nodes.add(commandId, "web-4", "127.0.0.4", 7800, NodeTable.DEFAULT_TIMEOUT));
        assertEquals(new Outcome.Done(commandId, 4, false, 2), nodes.outcomeOf(commandId));
        assertInstanceOf(Outcome.Unknown.class, nodes.outcomeOf(CommandId.madeAt(1)));
        assertInstanceOf(Outcome.Refused.class, nodes.add("web-4", "127.0.0.4", 7800));
        assertInstanceOf(Outcome.Done.class, nodes.update(id, NodeEdit.none().withPort(7900)));
        assertEquals(7900, nodes.find("web-2").orElseThrow().port());
        assertEquals("web-2", nodes.find("web-2").orElseThrow().name());
        assertEquals(
                Refusal.NODE_IS_LIVE,
                assertInstanceOf(Outcome.Refused.class, nodes.delete(awa.id(), false))
                        .reason());
        assertEquals(
                Refusal.NO_SUCH_NODE,
                assertInstanceOf(Outcome.Refused.class, nodes.delete(NodeId.random(), true))
                        .reason());
        assertInstanceOf(Outcome.Done.class, nodes.delete(id, false));
        assertEquals(awa.nodes().changesSince(0, 100), nodes.changesSince(0, 100));
    }

    @Test
    void reportsRepeatedDeleteAsAlreadyApplied() {
        var id = awa.nodes().find("web-2").orElseThrow().id();
        var commandId = CommandId.madeAt(1);
        remote.nodes().delete(commandId, id, false, NodeTable.DEFAULT_TIMEOUT);

        assertEquals(
                new Outcome.Done(commandId, 4, true, 2),
                remote.nodes().delete(commandId, id, false, NodeTable.DEFAULT_TIMEOUT));
    }

    @Test
    void returnsEventsAndSettings() {
        awa.emit(EventStream.LOCAL, EventType.QUORUM, "cluster", "the majority is gone");
        var commandId = CommandId.madeAt(1);

        assertEquals(1, remote.events().last(EventStream.LOCAL));
        assertEquals(
                awa.events().since(EventStream.LOCAL, 0, 10), remote.events().since(EventStream.LOCAL, 0, 10));
        assertEquals(
                awa.events().since(EventStream.CLUSTER, 1, 10), remote.events().since(EventStream.CLUSTER, 1, 10));
        assertInstanceOf(
                Outcome.Done.class, remote.settings().set(commandId, "awa.lease", "5s", Duration.ofSeconds(1)));
        assertEquals(awa.settings().effective(), remote.settings().effective());
    }

    @Test
    @Tag("C9")
    void runsCommandAndReturnsItsResult() {
        var attempt = UUID.randomUUID();

        Execution execution = remote.exec().run(attempt, "reload");

        assertEquals(attempt + "\n", execution.out());
        assertEquals(execution, remote.exec().past().get(1));
        assertEquals(awa.exec().past(), remote.exec().past());
        assertEquals(awa.exec().commands(), remote.exec().commands());
        assertEquals(awa.exec().mode(), remote.exec().mode());
        assertThrows(IllegalArgumentException.class, () -> remote.exec().run("rm"));
    }

    @Test
    void reportsInvalidArgumentAsPlainMessage() {
        var failure = assertThrows(
                IllegalArgumentException.class, () -> remote.nodes().add("no space", "127.0.0.4", 7800));

        assertTrue(failure.getMessage().contains("no space"), failure.getMessage());
    }

    @Test
    void reportsWrongPasswordAsNotAllowed() {
        var failure = assertThrows(
                RemoteAwaException.class, () -> RemoteAwa.connect(connector.url(), "operator", "guess", TIMEOUT));

        assertEquals(Reason.NOT_ALLOWED, failure.reason());
    }

    @Test
    void reportsMissingServerAsNotReachable() throws Exception {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }

        var failure =
                assertThrows(RemoteAwaException.class, () -> RemoteAwa.connect("127.0.0.1:" + port, "", "", TIMEOUT));

        assertEquals(Reason.NOT_REACHABLE, failure.reason());
    }

    /** The port of the cluster behaves like this, and users easily confuse it with the JMX port. */
    @Test
    void reportsPortThatClosesConnections() throws Exception {
        try (var other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var acceptor = new Thread(() -> {
                while (!other.isClosed()) {
                    try {
                        other.accept().close();
                    } catch (IOException e) {
                        return;
                    }
                }
            });
            acceptor.start();

            var failure = assertThrows(
                    RemoteAwaException.class,
                    () -> RemoteAwa.connect("127.0.0.1:" + other.getLocalPort(), "", "", TIMEOUT));

            assertEquals(Reason.NOT_REACHABLE, failure.reason());
            assertTrue(failure.getMessage().contains("awa.jmx.port"), failure::getMessage);
        }
    }

    @Test
    void timesOutWhileConnecting() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var failure = assertThrows(
                    RemoteAwaException.class,
                    () -> RemoteAwa.connect("127.0.0.1:" + silent.getLocalPort(), "", "", Duration.ofMillis(300)));

            assertEquals(Reason.NO_ANSWER, failure.reason());
        }
    }

    @Test
    void timesOutDuringCall() {
        var release = new CountDownLatch(1);
        awa.onRefreshStatus(() -> await(release));
        try (var impatient = RemoteAwa.connect(connector.url(), "operator", "secret", Duration.ofMillis(500))) {
            var failure = assertThrows(RemoteAwaException.class, () -> impatient.refreshStatus(Duration.ofMillis(1)));

            assertEquals(Reason.NO_ANSWER, failure.reason());
        } finally {
            release.countDown();
        }
    }

    @Test
    void reportsLostResponseAsUnknownWithCommandId() throws Exception {
        var commandId = CommandId.madeAt(1);
        connector.close();

        var outcome = remote.nodes().add(commandId, "web-7", "127.0.0.7", 7800, Duration.ofSeconds(1));

        assertEquals(commandId, assertInstanceOf(Outcome.Unknown.class, outcome).commandId());
    }

    @Test
    void reportsJvmWithoutNode() throws Exception {
        extension.close();

        var failure = assertThrows(RemoteAwaException.class, remote::status);
        assertEquals(Reason.NO_NODE, failure.reason());
        assertEquals(
                Reason.NO_NODE,
                assertThrows(
                                RemoteAwaException.class,
                                () -> RemoteAwa.connect(connector.url(), "operator", "secret", TIMEOUT))
                        .reason());
    }

    @Test
    void leavesNoThreadsAfter50Connections() {
        for (int i = 0; i < 50; i++) {
            try (var again = RemoteAwa.connect(connector.url(), "operator", "secret", TIMEOUT)) {
                assertEquals("demo", again.status().cluster());
            }
        }

        Awaitility.await().atMost(TIMEOUT).until(() -> threads("awa-remote") <= 4 && threads("JMX client") == 0);
    }

    @Test
    void findsRenamedNode() {
        awa.rename("web-9");
        awa.emit(EventStream.CLUSTER, EventType.TABLE_CHANGE, "web-9", "renamed");

        assertEquals("web-9", remote.status().viewer());
    }

    private static long threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix))
                .count();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
