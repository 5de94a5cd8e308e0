package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.bean.Beans;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // beans only need to be registered
class BeansTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = new FakeAwa("demo", "web-1");

    @Test
    void beanOfNodeFollowsItsRow() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            assertEquals(List.of("web-1"), nodeNames());

            awa.nodes().add("web-2", "127.0.0.1", 7801);
            assertEquals(List.of("web-1", "web-2"), nodeNames());

            awa.nodes().update(id("web-2"), NodeEdit.none().withName("db-2"));
            assertEquals(List.of("db-2", "web-1"), nodeNames());
            assertEquals("db-2", server.getAttribute(node("db-2"), "Name"));

            awa.nodes().delete(id("db-2"), false);
            assertEquals(List.of("web-1"), nodeNames());
        }
    }

    @Test
    void followsReplacedTableWithoutEvent() {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            awa.nodes()
                    .put(new Node(
                            NodeId.random(),
                            "web-2",
                            "127.0.0.1",
                            7801,
                            Lifetime.PERMANENT,
                            Votes.AUTO,
                            false,
                            true,
                            false));

            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> nodeNames().equals(List.of("web-1", "web-2")));
        }
    }

    @Test
    void registersBeanWhenItsNameBecomesFree() throws Exception {
        server.registerMBean(new PlantedBean(), node("web-2"));
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            awa.nodes().add("web-2", "127.0.0.1", 7801);
            server.unregisterMBean(node("web-2"));

            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> server.isRegistered(node("web-2")));
        }
    }

    @Test
    void showsNodesBeyondLimitOnlyInTables() throws Exception {
        try (var beans = Beans.open(awa, server, 2, Thread::new)) {
            awa.nodes().add("web-2", "127.0.0.1", 7801);
            awa.nodes().add("web-0", "127.0.0.1", 7802);

            assertEquals(List.of("web-1", "web-2"), nodeNames());
            assertEquals(1, server.getAttribute(cluster(), "NodesWithoutBean"));
            assertEquals(3, ((Object[]) server.getAttribute(cluster(), "Nodes")).length);

            awa.nodes().delete(id("web-2"), false);
            assertEquals(List.of("web-0", "web-1"), nodeNames());
            assertEquals(0, server.getAttribute(cluster(), "NodesWithoutBean"));
        }
    }

    /** The Prometheus exporter reads tables of strings, but no arrays of rows. */
    @Test
    void exposesStateOfMonitoredObjectsToCollectors() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            awa.updateStatus(Examples::addTo);

            Map<String, String> conditions = new TreeMap<>();
            for (Object row : ((TabularData) server.getAttribute(cluster(), "Conditions")).values()) {
                var pair = (CompositeData) row;
                conditions.put((String) pair.get("key"), (String) pair.get("value"));
            }
            assertEquals(
                    Map.of(
                            "check disk/web-1", "degraded",
                            "instance i-830dcde4", "pending",
                            "package db", "degraded",
                            "service shop", "communication failure"),
                    conditions);
        }
    }

    @Test
    void namesFollowNameOfLocalNode() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            int all = names("*").size();

            awa.rename("api-1");
            awa.nodes().update(awa.id(), NodeEdit.none().withName("api-1"));

            assertEquals(all - 1, names("cluster=demo,node=api-1,*").size(), "all but Health");
            assertEquals(all, names("*").size());
        }
    }

    @Test
    void quotesNamesOnlyIfNecessary() throws Exception {
        var odd = new FakeAwa("a,b=c*?\"\n\\:", "web-1");
        try (var plain = Beans.open(awa, server, 10, Thread::new);
                var quoted = Beans.open(odd, server, 10, Thread::new)) {
            assertTrue(server.isRegistered(new ObjectName("io.arewealive:type=Cluster,cluster=demo,node=web-1")));
            var name = server.queryNames(new ObjectName("io.arewealive:type=Cluster,*"), null).stream()
                    .filter(bean -> !bean.getKeyProperty("cluster").equals("demo"))
                    .findFirst()
                    .orElseThrow();
            assertEquals("a,b=c*?\"\n\\:", ObjectName.unquote(name.getKeyProperty("cluster")));
            assertEquals("a,b=c*?\"\n\\:", server.getAttribute(name, "Name"));
            assertEquals(2 * names("cluster=demo,*").size(), names("*").size());
        }
    }

    @Test
    void failsWithoutSideEffectsWhenNamesAreInUse() throws Exception {
        try (var first = Beans.open(awa, server, 10, Thread::new)) {
            var twin = new FakeAwa("demo", "web-1");
            Set<ObjectName> before = names("*");

            var failure = assertThrows(IllegalStateException.class, () -> Beans.open(twin, server, 10, Thread::new));

            assertTrue(failure.getMessage().contains("another instance"), failure.getMessage());
            assertEquals(0, twin.listenerCount());
            assertEquals(before, names("*"));
        }
    }

    @Test
    void leavesNothingBehindAfter100Cycles() throws Exception {
        int before = server.getMBeanCount();
        int threads = Thread.activeCount();
        for (int i = 0; i < 100; i++) {
            var beans = Beans.open(awa, server, 10, Thread::new);
            awa.nodes().add("web-x", "127.0.0.1", 7801);
            awa.nodes().delete(id("web-x"), false);
            beans.close();
            beans.close();
        }

        assertEquals(before, server.getMBeanCount());
        assertEquals(0, awa.listenerCount());
        assertEquals(threads, Thread.activeCount());
    }

    @Test
    void closesAfterApplicationRemovedBean() throws Exception {
        var beans = Beans.open(awa, server, 10, Thread::new);
        server.unregisterMBean(cluster());

        beans.close();

        assertTrue(server.queryNames(new ObjectName("io.arewealive:*"), null).isEmpty());
    }

    @Test
    void registersNothingWhenDisabled() throws Exception {
        var context = FakeContext.of(awa, MBeanServer.class, server);
        context.settings.put("awa.jmx.enabled", "false");

        new JmxExtension().open(context).close();

        assertEquals(0, awa.listenerCount());
    }

    @Test
    void showsNodeMissingInStatusAsUnknown() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            awa.updateStatus(status -> FakeAwa.withNodes(status, List.of()));

            assertEquals("unknown", server.getAttribute(node("web-1"), "Status"));
            assertEquals("web-1", server.getAttribute(node("web-1"), "Name"));
            assertEquals(-1L, server.getAttribute(node("web-1"), "UptimeSeconds"));
            assertFalse(server.getAttribute(node("web-1"), "Reason").toString().isEmpty());
        }
    }

    private List<String> nodeNames() throws Exception {
        return server.queryNames(new ObjectName("io.arewealive:type=Node,*"), null).stream()
                .map(name -> name.getKeyProperty("name"))
                .sorted()
                .toList();
    }

    private Set<ObjectName> names(String keys) throws Exception {
        return server.queryNames(new ObjectName("io.arewealive:" + keys), null);
    }

    private NodeId id(String name) {
        return awa.nodes().find(name).orElseThrow().id();
    }

    private static ObjectName node(String name) throws Exception {
        return new ObjectName("io.arewealive:type=Node,cluster=demo,node=web-1,name=" + name);
    }

    private static ObjectName cluster() throws Exception {
        return new ObjectName("io.arewealive:type=Cluster,cluster=demo,node=web-1");
    }
}
