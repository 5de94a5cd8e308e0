package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Alerts and log lines of three servers during a stall, a loss, maintenance and restarts, and the commands that still work when servers are
 * down. Each test continues from the state that the previous one left.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuietIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private LaunchedCluster cluster;

    @BeforeAll
    void start(@TempDir Path home) {
        // db-3 is killed early. If it were still creating a database then, its next start would warn of that.
        cluster = LaunchedCluster.of(home, 3, host -> {
            if (host.name().equals("db-3")) {
                host.withoutDatabase();
            }
        });
        setHold("2m");
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void logsOneLinePerEventAtStart() {
        for (LaunchedServer host : cluster.servers()) {
            LogLines.assertOneLinePerEvent(host);
            assertEquals(List.of(), LogLines.alerts(host));
        }
    }

    @Test
    @Order(2)
    void showsShortStallWithoutAlert() throws Exception {
        server(3).signal("STOP");
        try {
            awaitRecordedLoss("db-3", server(1), server(2));
        } finally {
            server(3).signal("CONT");
        }
        awaitState(server(1), "db-3", "online");
        await().atMost(TIMEOUT)
                .until(() -> events(server(1)).stream().anyMatch(line -> line.contains("db-3 stalled for ")));

        assertEquals(List.of(), LogLines.alerts(server(1)));
        assertEquals(List.of(), LogLines.alerts(server(2)));
    }

    @Test
    @Order(3)
    void alertsOnceInEachLogAndInClusterEvents() {
        setHold("2s");
        server(3).kill9();
        for (LaunchedServer survivor : List.of(server(1), server(2))) {
            await().atMost(TIMEOUT).until(() -> !LogLines.alerts(survivor).isEmpty());
            assertEquals(1, LogLines.alerts(survivor).size(), LogLines.alerts(survivor)::toString);
            assertTrue(
                    LogLines.alerts(survivor)
                            .get(0)
                            .matches(".* ERROR node=db-\\d db-3 is offline since .*: process ended"),
                    LogLines.alerts(survivor)::toString);
        }
        assertEquals(
                1,
                events(server(2)).stream()
                        .filter(line -> line.contains(" critical "))
                        .count());
    }

    @Test
    @Order(5)
    void ignoresOutageOfNodeInMaintenance() {
        assertEquals(2, server(1).awa("status").code());
        LaunchedServer.Result on = server(1).awa("maintenance", "on", "db-3", "--for", "1h", "--reason", "new disk");
        assertEquals(0, on.code(), on::toString);

        LaunchedServer.Result shown = server(1).awa("status");
        assertEquals(0, shown.code(), shown::toString);
        assertTrue(shown.out().contains("INFO db-3: in maintenance until "), shown::toString);
        JsonObject window = node(server(2), "db-3").getJsonObject("maintenance");
        assertEquals("new disk", window.getString("reason"));
        assertFalse(window.getString("author").isEmpty());
        assertEquals(JsonValue.NULL, node(server(2), "db-1").get("maintenance"));

        awaitNextSecondAfterLastAlert(); // after maintenance, the same loss causes another alert
        assertEquals(0, server(2).awa("maintenance", "off", "db-3").code());
        assertEquals(2, server(1).awa("status").code());
        LaunchedServer.Result service = server(1).awa("maintenance", "on", "billing");
        assertEquals(1, service.code());
        assertTrue(service.err().contains("awa services status"), service::toString);
    }

    @Test
    @Order(6)
    void showsOutagesAndAvailabilityInHistory() {
        server(3).start().awaitServing();
        await().atMost(TIMEOUT)
                .until(() ->
                        events(server(1)).stream().anyMatch(line -> line.contains("db-3 is online again, after ")));

        LaunchedServer.Result shown = server(1).awa("history", "db-3");
        assertEquals(0, shown.code(), shown::toString);
        assertEquals(
                1,
                shown.out()
                        .lines()
                        .filter(line -> line.matches("db-3 .* process ended"))
                        .count(),
                shown::toString);
        assertTrue(shown.out().contains("; no earlier events are available"), shown::toString);
        JsonObject json = Json.createReader(new StringReader(server(2)
                        .awa("history", "db-3", "--json", "--since", "1h")
                        .out()))
                .readObject();
        JsonObject node = json.getJsonArray("nodes").getJsonObject(0);
        assertTrue(
                node.getJsonArray("outages").size() >= 2,
                node::toString); // a busy machine may cause another short outage
        double percent = node.getJsonNumber("availabilityPercent").doubleValue();
        assertTrue(percent > 0 && percent < 100, node::toString);
        assertEquals(1, server(1).awa("history", "db-9").code());
    }

    @Test
    @Order(7)
    void logsRestartOnceAndWithoutAlert() throws Exception {
        List<String> before = LogLines.alerts(server(1));
        assertEquals(0, server(2).stop());
        LogLines.assertOneLinePerEvent(server(2));
        server(2).start().awaitServing();
        awaitState(server(1), "db-2", "online");

        assertEquals(before, LogLines.alerts(server(1)));
        for (LaunchedServer host : cluster.servers()) {
            LogLines.assertOneLinePerEvent(host);
        }
    }

    @Test
    @Order(8)
    void showsStatusOfOtherNodesOrLastNodeTable() throws Exception {
        server(1).kill9();
        server(3).kill9();
        awaitState(server(2), "db-1", "offline");
        Files.writeString(server(3).data().resolve("identity"), "rubbish");
        try (Stream<Path> log = Files.list(server(3).data().resolve("log"))) {
            for (Path file : log.toList()) {
                Files.write(file, "rubbish".getBytes(StandardCharsets.UTF_8));
            }
        }
        LaunchedServer.Result alone = server(3).awa("status");
        assertEquals(2, alone.code(), alone::toString);
        assertTrue(alone.err().contains("awa: asked db-2 at "), alone::toString);

        server(2).kill9();
        LaunchedServer.Result unreachable = server(3).awa("status");
        assertEquals(3, unreachable.code(), unreachable::toString);
        assertTrue(unreachable.err().contains("awa: none of the 2 other nodes responds"), unreachable::toString);
        assertEquals(
                3,
                unreachable
                        .out()
                        .lines()
                        .filter(line -> line.matches("db-\\d .* Unknown .*"))
                        .count(),
                unreachable::toString);
    }

    /** Sets how long a node may be offline before an alert. */
    private void setHold(String time) {
        assertEquals(0, server(1).awa("config", "set", "awa.notify.hold", time).code());
    }

    private LaunchedServer server(int number) {
        return cluster.server(number);
    }

    private static List<String> events(LaunchedServer host) {
        return host.awa("events").out().lines().toList();
    }

    private static void awaitState(LaunchedServer viewer, String name, String state) {
        await(viewer.name() + " shows " + name + " " + state)
                .atMost(TIMEOUT)
                .until(() -> status(viewer, name).state().word().equals(state));
    }

    /** Each server shows a loss as soon as it observes it, but the servers show the same time only once the leader has recorded it. */
    private static void awaitRecordedLoss(String name, LaunchedServer one, LaunchedServer other) {
        await("the loss of " + name + " is recorded").atMost(TIMEOUT).until(() -> {
            NodeStatus first = status(one, name);
            NodeStatus second = status(other, name);
            return first.state() == NodeState.OFFLINE
                    && second.state() == NodeState.OFFLINE
                    && first.since().equals(second.since());
        });
    }

    /** Uses a connection instead of a command, which would take longer than the stall. */
    private static NodeStatus status(LaunchedServer viewer, String name) {
        try (var server = viewer.connect()) {
            return server.status().nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void awaitNextSecondAfterLastAlert() {
        List<String> alerts = LogLines.alerts(server(2));
        Instant last = Instant.parse(alerts.get(alerts.size() - 1).split(" ", 2)[0]);
        await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(last.plusSeconds(1)));
    }

    private static JsonObject node(LaunchedServer viewer, String name) {
        return json(viewer).getJsonArray("nodes").getValuesAs(JsonObject.class).stream()
                .filter(node -> node.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject json(LaunchedServer viewer) {
        return Json.createReader(new StringReader(viewer.awa("status", "--json").out()))
                .readObject();
    }
}
