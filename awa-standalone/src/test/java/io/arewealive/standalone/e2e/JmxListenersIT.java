package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.jmx.Server;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import javax.management.MBeanServerConnection;
import javax.management.Notification;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Receives events by JMX while the leader is killed: with the JDK alone from a server that survives, and with AWA's client from the killed one. */
class JmxListenersIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    private final List<Notification> notifications = new CopyOnWriteArrayList<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();

    @Test
    @Tag("long")
    void deliversAllEventsWhenLeaderIsKilled() throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3)) {
            LaunchedServer leader = leader(cluster);
            List<LaunchedServer> others =
                    cluster.servers().stream().filter(node -> node != leader).toList();
            LaunchedServer survivor = others.get(0);
            List<Supplier<RemoteServer>> servers = List.of(() -> access(leader), () -> access(survivor));

            try (var listener = Beans.connect(survivor.data(), "monitor");
                    var remote = RemoteAwa.connect(servers, TIMEOUT)) {
                MBeanServerConnection beans = listener.getMBeanServerConnection();
                var bean = new ObjectName("io.arewealive:type=Cluster,cluster=awa,node=" + survivor.name());
                beans.addNotificationListener(
                        bean, (notification, handback) -> notifications.add(notification), null, null);
                long begin = remote.events().last(EventStream.CLUSTER);
                remote.follow(EventStream.CLUSTER, begin, events::add);

                add(survivor, "x-1");
                leader.kill9();
                for (int i = 2; i <= 9; i++) {
                    add(survivor, "x-" + i);
                }

                await("both listeners received the event of the last write")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> notifications.stream()
                                        .anyMatch(each -> each.getMessage().contains("x-9"))
                                && events.stream()
                                        .anyMatch(each -> each.message().contains("x-9")));
                assertTrue(events.stream().anyMatch(each -> each.type() == EventType.LEADER), events::toString);

                List<Long> followedNumbers = events.stream().map(Event::number).toList();
                assertEquals(consecutive(begin + 1, followedNumbers), followedNumbers);
                List<Long> notifiedNumbers = numbersOf(notifications);
                assertEquals(consecutive(notifiedNumbers.get(0), notifiedNumbers), notifiedNumbers);
                List<Event> stored = remote.events().since(EventStream.CLUSTER, begin, 1_000);
                assertEquals(stored.subList(0, events.size()), events);
                assertEquals(
                        events.get(0).message(),
                        notifications.stream()
                                .filter(each -> each.getSequenceNumber() == begin + 1)
                                .map(each -> ((CompositeData) each.getUserData()).get("message"))
                                .findFirst()
                                .orElse("not received"));
            }
        }
    }

    private static LaunchedServer leader(LaunchedCluster cluster) {
        String name = cluster.server(1).status().getString("leader");
        return cluster.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Repeats the write until it is done. A write with an unknown outcome may have been applied, so the node table is checked, too. */
    private static void add(LaunchedServer node, String name) {
        await("a leader applies the write").atMost(LaunchedServer.LONGEST).until(() -> {
            try (Server server = node.connect()) {
                Outcome outcome = server.nodes().add(name, "127.1.0.1", 7800);
                return outcome instanceof Outcome.Done
                        || server.nodes().find(name).isPresent();
            }
        });
    }

    private static List<Long> numbersOf(List<Notification> notifications) {
        return notifications.stream().map(Notification::getSequenceNumber).toList();
    }

    private static List<Long> consecutive(long first, List<Long> numbers) {
        return LongStream.range(first, first + numbers.size()).boxed().toList();
    }

    private static RemoteServer access(LaunchedServer node) {
        var access = new Properties();
        try {
            access.load(new StringReader(Files.readString(node.data().resolve("run/operator.properties"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new RemoteServer(access.getProperty("url"), access.getProperty("user"), access.getProperty("password"));
    }
}
