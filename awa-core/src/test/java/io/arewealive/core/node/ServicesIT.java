package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.Registration;
import io.arewealive.status.Section;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several nodes monitor the same services of this machine. */
class ServicesIT {

    @TempDir
    Path directory;

    @Test
    @Tag("smoke")
    @Tag("H5")
    @Tag("H8")
    void reportsEndOfServiceOnceAndRemainingNodeContinues() throws Exception {
        int port = Ports.free();
        int silent = Ports.free();
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .withLongTimeout()
                .with("awa.heartbeat.interval", "1s")
                .with("awa.services.shop.probe", "tcp")
                .with("awa.services.shop.port", Integer.toString(port))
                .with("awa.services.shop.role", "master")
                .with("awa.services.shop.timeout", "30s")
                .with("awa.services.cache.timeout", "30s")
                .with("awa.services.cache.probe", "memcached")
                .with("awa.services.cache.port", Integer.toString(silent))
                .with("awa.services.cache.retries", "0")) {
            try (var shop = listen(port)) {
                cluster.startAll(18_390, "a", "b");
                ServiceStatus running = await(cluster, "a", "shop", StateCode.RUNNING);
                assertEquals("master", running.role(), shop::toString);
                await(cluster, "b", "cache", StateCode.MEMCACHED_SILENT);
                assertEquals(List.of(), serviceEvents(cluster.node("a")), "the initial state causes no event");

                String prober = running.node().orElseThrow();
                cluster.node(prober).close();
                cluster.nodes.remove(prober);
                String remaining = prober.equals("a") ? "b" : "a";
                awaiting()
                        .until(() -> shown(cluster.node(remaining), "shop")
                                .flatMap(ServiceStatus::node)
                                .equals(Optional.of(remaining)));
            }
            String remaining = cluster.nodes.keySet().iterator().next();
            await(cluster, remaining, "shop", StateCode.SILENT);

            List<Event> events = awaiting().until(() -> serviceEvents(cluster.node(remaining)), all -> !all.isEmpty());
            assertEquals(1, events.size(), events::toString);
            Map<String, String> details = events.get(0).details();
            assertEquals("running", details.get("previous_state"));
            assertEquals("ER0025", details.get("code"));
            assertTrue(
                    cluster.node(remaining).status().problems().stream()
                            .anyMatch(problem -> problem.subject().equals("service shop")),
                    () -> cluster.node(remaining).status().problems().toString());

            cluster.with("awa.services.shop.timeout", "2s")
                    .start("c", 18_396, false, remaining.equals("a") ? 18_390 : 18_391);
            awaiting()
                    .until(
                            () -> cluster.node(remaining).status().problems().toString(),
                            problems -> problems.contains(remaining + ", c have different settings for it"));
        }
    }

    /** Simulates that one node has lost its route to the network of the services. */
    @Test
    @Tag("H8")
    void anotherNodeProbesBeforeFailureIsReported() {
        Set<String> unreachableFrom = ConcurrentHashMap.newKeySet();
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongTimeout()) {
            cluster.startAll(18_500, "a", "b", "c");
            cluster.nodes.forEach((name, node) -> node.monitoring()
                    .addService(
                            Service.named("far")
                                    .withHost("far.test")
                                    .withInterval(Duration.ofSeconds(1), Duration.ofSeconds(30), 1),
                            (now, timeout) -> {
                                if (unreachableFrom.contains(name)) {
                                    throw new ConnectException("No route to host");
                                }
                                return Finding.RUNNING;
                            }));
            Awa a = cluster.node("a");
            String first = await(cluster, "a", "far", StateCode.RUNNING).node().orElseThrow();
            awaiting()
                    .until(() -> cluster.nodes.values().stream()
                            .allMatch(node -> shown(node, "far").isPresent()));

            unreachableFrom.add(first);
            awaiting()
                    .until(() -> a.status().problems().stream()
                            .anyMatch(problem -> problem.subject().equals(first)
                                    && problem.message().contains("cannot reach services that another node can reach")
                                    && problem.message().endsWith(": far")));
            ServiceStatus elsewhere = shown(a, "far").orElseThrow();
            assertEquals(StateCode.RUNNING, elsewhere.code());
            assertNotEquals(Optional.of(first), elsewhere.node());
            assertEquals(List.of(), serviceEvents(a));

            unreachableFrom.addAll(cluster.nodes.keySet());
            assertEquals(
                    Optional.of("No route to host"),
                    await(cluster, "a", "far", StateCode.SILENT).problem());
        }
    }

    @Test
    @Tag("H6")
    void monitorsStateOfProgramUntilItUnregisters() {
        var waiting = new AtomicInteger();
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongTimeout()) {
            cluster.startAll(18_395, "a");
            Awa a = cluster.node("a");
            Registration queue = a.monitoring()
                    .addService(
                            Service.named("a.queue").withInterval(Duration.ofSeconds(1), Duration.ofSeconds(30), 0),
                            (now, timeout) -> waiting.get() < 10
                                    ? Finding.RUNNING
                                    : Finding.of(StateCode.WRONG_ANSWER, waiting + " wait"));
            await(cluster, "a", "a.queue", StateCode.RUNNING);

            waiting.set(10);

            ServiceStatus full = await(cluster, "a", "a.queue", StateCode.WRONG_ANSWER);
            assertEquals(Optional.of("10 wait (on a)"), full.problem());

            queue.close();

            awaiting().until(() -> shown(a, "a.queue").isEmpty());
            assertEquals(
                    List.of("a.queue: wrong answer: 10 wait (on a)", "a.queue is no longer monitored"),
                    awaiting().until(() -> serviceEvents(a), events -> events.size() == 2).stream()
                            .map(Event::message)
                            .toList());
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }

    private static ServiceStatus await(TestCluster cluster, String viewer, String service, StateCode code) {
        return awaiting()
                .until(
                        () -> shown(cluster.node(viewer), service),
                        shown -> shown.filter(each -> each.code() == code).isPresent())
                .orElseThrow();
    }

    static Optional<ServiceStatus> shown(Awa awa, String service) {
        return awa.status().sections().of(Section.SERVICES).stream()
                .filter(each -> each.name().equals(service))
                .findFirst();
    }

    private static List<Event> serviceEvents(Awa awa) {
        return awa.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                .filter(event -> event.type() == EventType.SERVICE)
                .toList();
    }
}
