package io.arewealive.jconsole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.health.HealthState;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import io.arewealive.testkit.fake.FakeAwa;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterReaderTest {

    private static final NodeStatus ONLINE = Statuses.node("db-1", NodeState.ONLINE, "");

    private final Jvm jvm = new Jvm();

    @AfterEach
    void stopNodes() {
        jvm.close();
    }

    @Test
    void readsProblemsNodesLeadersAndJobs() {
        var problem = new Problem(ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "db-2", "process ended", "start it");
        NodeStatus offline = Statuses.node("db-2", NodeState.OFFLINE, "process ended");
        jvm.start(Examples.addTo(Statuses.cluster(List.of(ONLINE, offline), problem)));

        Reading reading = jvm.read();

        assertEquals(
                new Headline(Verdict.CRITICAL, "Cluster orders: 1 of 2 nodes online, Raft leader db-1, 1 problem"),
                reading.headline());
        ClusterView view = reading.view();
        assertEquals(
                List.of(new ProblemList.Entry(
                        Tone.BAD, "✕ CRITICAL  db-2: process ended [node-offline]\n    Remedy: start it")),
                view.problems());
        assertEquals("Node table, version 17", view.nodes().title());
        assertEquals(
                "db-2|✕ offline|voter|db-2.example.com|7800|17|2026-11-20T11:58:30Z|process ended",
                String.join("|", view.nodes().rows().get(1)));
        assertEquals(
                List.of("master", "web-1"), view.leaderships().rows().get(0).subList(0, 2));
        assertEquals(
                List.of("nightly", "▲ failed", "0 2 * * *", "failed on web-1, 2026-01-02T12:00:00Z"),
                view.jobs().rows().get(0).subList(0, 4));
    }

    @Test
    void showsHealthAndReleaseOfEachNode() {
        List<NodeStatus> nodes = List.of(
                Statuses.withHealth(ONLINE, HealthState.DOWN, "1.4.2", "queue"),
                Statuses.withHealth(Statuses.node("db-2", NodeState.ONLINE, ""), HealthState.UP, "1.4.1"),
                Statuses.node("db-3", NodeState.ONLINE, ""));
        jvm.start(Statuses.cluster(nodes)
                .with(Section.HEALTH_CHECKS, List.of(Examples.queueDown("db-1", Severity.WARNING, "refused"))));

        Reading reading = jvm.read();

        Table table = reading.view().nodes();
        assertEquals(List.of("Health", "Release"), table.columns().subList(2, 4));
        assertEquals(
                List.of(List.of("▲ down: queue", "1.4.2"), List.of("✓ up", "1.4.1"), List.of("– unknown", "")),
                table.rows().stream().map(row -> row.subList(2, 4)).toList());
        assertEquals(List.of(Tone.WARN, Tone.GOOD, Tone.GOOD), table.tones());
        assertTrue(reading.headline().text().contains("online (1 on 1.4.2, 1 on 1.4.1),"), reading::toString);
    }

    @Test
    void agreesWithTheHealthOfTheNode() {
        FakeAwa awa = jvm.start(Statuses.cluster(List.of(ONLINE)));
        List<ClusterStatus> statuses = new ArrayList<>();
        for (NodeState state : NodeState.values()) {
            for (Lifetime lifetime : Lifetime.values()) {
                for (long lag = 0; lag < 2; lag++) {
                    NodeStatus node = Statuses.node("db-2", state, "", lifetime, lag, 0);
                    statuses.add(Statuses.cluster(List.of(ONLINE, node)));
                    statuses.add(Statuses.cluster(List.of(ONLINE, Statuses.inMaintenance(node, false))));
                }
            }
        }
        var window = new Problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster", "in maintenance", "");
        for (NodeStatus node :
                List.of(ONLINE, Statuses.inMaintenance(ONLINE, false), Statuses.inMaintenance(ONLINE, true))) {
            statuses.add(Statuses.cluster(List.of(node), false, true));
            statuses.add(Statuses.cluster(List.of(node), false, false));
            statuses.add(Statuses.cluster(List.of(node), false, false, window));
        }
        for (Severity severity : Severity.values()) {
            var problem = new Problem(ProblemCode.JOB_FAILED, severity, "schedule report", "no rows", "");
            statuses.add(Statuses.cluster(List.of(ONLINE), problem));
        }

        for (ClusterStatus status : statuses) {
            awa.showStatus(() -> status);
            assertEquals(
                    Health.of(status).name(), jvm.read().headline().verdict().name(), status::toString);
        }
    }

    @Test
    void listsTheLatestTwentyEventsNewestFirst() {
        FakeAwa awa = jvm.start(Statuses.cluster(List.of(ONLINE)));
        for (int number = 1; number <= 25; number++) {
            awa.emit(EventStream.CLUSTER, EventType.NODE_STATUS, "db-2", "change " + number);
        }

        List<String> events = jvm.read().view().events();

        assertEquals(20, events.size());
        assertEquals("2026-01-02T12:00:24Z  info  change 25", events.get(0));
        assertTrue(events.get(19).endsWith("change 6"), events::toString);
    }

    @Test
    void showsTheStatusEvenIfTheEventsAreUnreadable() throws Exception {
        jvm.start(Statuses.cluster(List.of(ONLINE)));
        jvm.server().unregisterMBean(jvm.read().node().eventsBean());

        Reading reading = jvm.read();

        assertEquals(Verdict.OK, reading.headline().verdict());
        assertTrue(reading.view().events().get(0).startsWith("The events cannot be read"), reading::toString);
    }

    /** The JDK's JMX port allows a read-only user no operations at all. */
    @Test
    void showsEventsToAUserWhoMayNotCallOperations() {
        jvm.start(Statuses.cluster(List.of(ONLINE)))
                .emit(EventStream.CLUSTER, EventType.NODE_STATUS, "db-2", "db-2 is offline");
        var readOnly = (MBeanServerConnection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {MBeanServerConnection.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("invoke")) {
                        throw new SecurityException("Access denied!");
                    }
                    return method.invoke(jvm.server(), arguments);
                });

        Reading reading = new ClusterReader(readOnly).read(null);

        assertEquals(Verdict.OK, reading.headline().verdict());
        assertTrue(reading.view().events().get(0).endsWith("db-2 is offline"), reading::toString);
    }

    @Test
    void doesNotSwitchToAnotherNodeWhenTheSelectedNodeStops() {
        Beans first = jvm.start(new FakeAwa("demo", "web-1"));
        jvm.start(new FakeAwa("demo", "web-2"));
        NodeName selected = jvm.read().node();

        first.close();
        Reading reading = new ClusterReader(jvm.server()).read(selected);

        assertEquals(Verdict.NO_NODE, reading.headline().verdict());
        assertEquals("web-1 (cluster demo)", reading.node().toString());
        assertEquals("[web-2 (cluster demo)]", reading.nodes().toString());
    }

    @Test
    void explainsAJvmWithoutNodes() {
        Headline headline = jvm.read().headline();

        assertEquals(Verdict.NO_NODE, headline.verdict());
        assertTrue(headline.text().contains("awa-jmx"), headline::text);
    }

    @Test
    void reportsMissingAttributesAsUnknown() throws Exception {
        jvm.server().registerMBean(new Timer(), new ObjectName("io.arewealive:type=Cluster,cluster=demo,node=web-1"));

        Reading reading = jvm.read();

        assertEquals(Verdict.UNKNOWN, reading.headline().verdict());
        assertNull(reading.view());
    }
}
