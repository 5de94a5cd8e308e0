package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.jmx.open.Row;
import io.arewealive.testkit.fake.FakeAwa;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.Notification;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // beans only need to be registered
class NotificationsTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = new FakeAwa("demo", "web-1");
    private final List<Notification> received = new ArrayList<>();

    @Test
    void clusterBeanSendsClusterEventsInOrder() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            listen("Cluster");
            for (var type : EventType.values()) {
                awa.emit(EventStream.CLUSTER, type, "web-1", type + " happened");
                awa.emit(EventStream.LOCAL, type, "web-1", "seen here only");
            }

            var expected = awa.events().since(EventStream.CLUSTER, 0, 100);
            assertEquals(expected, received.stream().map(this::event).toList());
            assertEquals(
                    LongStream.rangeClosed(1, expected.size()).boxed().toList(),
                    received.stream().map(Notification::getSequenceNumber).toList());
            assertEquals(expected.get(0).type().id(), received.get(0).getType());
            assertEquals(expected.get(0).message(), received.get(0).getMessage());
            assertEquals(expected.get(0).time().toEpochMilli(), received.get(0).getTimeStamp());
            assertEquals(bean("Cluster"), received.get(0).getSource());
        }
    }

    @Test
    void eventsBeanSendsLocalEvents() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            listen("Events");
            awa.emit(EventStream.CLUSTER, EventType.LEADER, "web-1", "agreed");
            awa.emit(EventStream.LOCAL, EventType.QUORUM, "cluster", "the majority is gone");

            assertEquals(
                    List.of("the majority is gone"),
                    received.stream().map(Notification::getMessage).toList());
            assertEquals(1, received.get(0).getSequenceNumber());
        }
    }

    @Test
    void registersBeanOfNewNodeBeforeNotification() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            var registered = new ArrayList<Boolean>();
            server.addNotificationListener(
                    bean("Cluster"), (n, x) -> registered.add(server.isRegistered(node("web-2"))), null, null);

            awa.nodes().add("web-2", "127.0.0.1", 7801);

            assertEquals(List.of(true), registered);
        }
    }

    @Test
    void describesEveryNotificationType() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            var described = new ArrayList<String>();
            for (var info : server.getMBeanInfo(bean("Cluster")).getNotifications()) {
                described.addAll(List.of(info.getNotifTypes()));
            }

            assertTrue(
                    described.containsAll(Set.of("awa.node.status", "awa.table.change", "awa.leader", "awa.degraded")));
            assertEquals(EventType.values().length, described.size());
        }
    }

    @Test
    void sendsEventAlthoughBeanCannotBeRegistered() throws Exception {
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            listen("Cluster");
            server.registerMBean(new PlantedBean(), node("web-2"));

            awa.nodes().add("web-2", "127.0.0.1", 7801);

            assertEquals(1, received.size());
        }
    }

    private void listen(String type) throws Exception {
        server.addNotificationListener(bean(type), (notification, handback) -> received.add(notification), null, null);
    }

    private Event event(Notification notification) {
        return Row.of((CompositeData) notification.getUserData()).read(Event.COLUMNS);
    }

    private static ObjectName bean(String type) throws Exception {
        return new ObjectName("io.arewealive:cluster=demo,node=web-1,type=" + type);
    }

    private static ObjectName node(String name) {
        try {
            return new ObjectName("io.arewealive:type=Node,cluster=demo,node=web-1,name=" + name);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
