package io.arewealive.standalone;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.Cluster;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvValue;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the same code with the node in this JVM and, through a JMX connector, as another process would. */
class NearAndFarIT {

    private static final Duration LONGEST = Duration.ofSeconds(60);

    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();
    private Awa local;
    private JMXConnectorServer connector;
    private RemoteAwa remote;

    @BeforeEach
    void start() throws Exception {
        local = Awa.builder()
                .cluster("orders")
                .name("web-1")
                .set("awa.data", "memory")
                .set("awa.store", "none")
                .resource(MBeanServer.class, beans)
                .first()
                .start();
        assertTrue(local.awaitJoined(LONGEST));
        connector =
                JMXConnectorServerFactory.newJMXConnectorServer(new JMXServiceURL("rmi", "127.0.0.1", 0), null, beans);
        connector.start();
        remote = RemoteAwa.connect(connector.getAddress(), "", "", LONGEST);
    }

    @AfterEach
    void end() throws Exception {
        remote.close();
        connector.stop();
        local.close();
    }

    @Test
    void sameCodeWorksInsideAndOutsideOfServer() throws Exception {
        write(local, "web-2", "20s");
        write(remote, "web-3", "30s");

        assertEquals(local.status().version(), remote.status().version());
        assertEquals(local.nodes().list(), remote.nodes().list());
    }

    /** A node reports that nothing was written only for its own ids, so a client must not create any itself. */
    @Test
    void idsOfRemoteClientAreTheNodesOwn() {
        List<CommandId> ids =
                Stream.generate(remote.keyValue()::newCommandId).limit(10).toList();
        local.close();

        for (CommandId id : ids) {
            assertInstanceOf(Outcome.NoLeader.class, local.log().noop(id, LONGEST));
        }
    }

    /** The remedies for unreadable records need this, and {@code awa kv --force} uses the same operations. */
    @Test
    void operatorWritesRecordsOfFailoverThroughJmx() {
        String key = "awa/lock/report";

        remote.by("alice").keyValue().set(key, KvValue.of("?")).orElseThrow();
        assertEquals(Optional.of("?"), local.keyValue().getText(key));

        remote.keyValue().unset(key).orElseThrow();
        assertEquals(Optional.empty(), local.keyValue().getText(key));
    }

    /** Makes every kind of write as alice, and one without an author. */
    private static void write(Cluster cluster, String name, String hold) throws InterruptedException {
        long version = cluster.nodes().version();
        long revision = cluster.keyValue().stats().revision();
        long event = cluster.events().last(EventStream.CLUSTER);
        Cluster asAlice = cluster.by("alice");

        assertDone(asAlice.nodes().add(name, "127.0.0.1", 7801));
        Node added = asAlice.nodes().find(name).orElseThrow();
        await("the node may be removed from the voters")
                .atMost(LONGEST)
                .until(() -> asAlice.log().removeVoter(added.id()).isDone());
        assertDone(asAlice.settings().set(asAlice.settings().newCommandId(), "awa.notify.hold", hold, LONGEST));
        assertDone(asAlice.maintenance()
                .begin(
                        asAlice.maintenance().newCommandId(),
                        Optional.of(added.id()),
                        Duration.ofHours(1),
                        "a new disk",
                        LONGEST));
        assertDone(asAlice.keyValue().set("newest", KvValue.of(name)));
        assertDone(cluster.keyValue().unset("newest"));
        String service = "{level:'services',command:{action:'add',group:'" + name + "',settings:{probe:'tcp',port:1}}}";
        String answer = asAlice.command(service);
        assertTrue(answer.contains("\"code\":\"000000\""), answer);

        var rows = assertInstanceOf(ChangesSince.Changes.class, cluster.nodes().changesSince(version, 10));
        assertEquals(
                List.of("alice", "alice"),
                rows.changes().stream().map(NodeChange::author).toList());
        var keys = assertInstanceOf(
                KvChanges.Changes.class, cluster.keyValue().changes("newest", revision, 10, Duration.ZERO));
        assertEquals(
                List.of("alice", "operator"),
                keys.changes().stream().map(KvChange::author).toList());
        await("events for the row, the removed voter, the setting and the maintenance")
                .atMost(LONGEST)
                .untilAsserted(
                        () -> assertEquals(List.of("alice", "alice", "alice", "alice"), authors(cluster, event)));
        assertThrows(IllegalArgumentException.class, () -> cluster.by(" "));
    }

    private static void assertDone(Outcome outcome) {
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private static List<String> authors(Cluster cluster, long after) {
        return cluster.events().since(EventStream.CLUSTER, after, 100).stream()
                .map(Event::details)
                .map(details -> details.get("author"))
                .filter(Objects::nonNull)
                .toList();
    }
}
