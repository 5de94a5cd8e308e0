package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    private Boxes cluster;

    @BeforeAll
    void start(@TempDir Path home) {
        // db-3 is killed early. If it were still creating a database then, its next start would warn of that.
        cluster = Boxes.of(home, 3, box -> {
            if (box.name().equals("db-3")) {
                box.withoutDatabase();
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
        for (Box box : cluster.boxes()) {
            LogLines.assertOneLinePerEvent(box);
            assertEquals(List.of(), LogLines.alerts(box));
        }
    }

    @Test
    @Order(2)
    void showsShortStallWithoutAlert() throws Exception {
        box(3).signal("STOP");
        try {
            awaitState(box(1), "db-3", "offline");
        } finally {
            box(3).signal("CONT");
        }
        awaitState(box(1), "db-3", "online");
        await().atMost(TIMEOUT)
                .until(() -> events(box(1)).stream().anyMatch(line -> line.contains("db-3 stalled for ")));

        assertEquals(List.of(), LogLines.alerts(box(1)));
        assertEquals(List.of(), LogLines.alerts(box(2)));
    }

    @Test
    @Order(3)
    void alertsOnceInEachLogAndInClusterEvents() {
        setHold("2s");
        box(3).kill9();
        for (Box survivor : List.of(box(1), box(2))) {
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
                events(box(2)).stream()
                        .filter(line -> line.contains(" critical "))
                        .count());
    }

    @Test
    @Order(5)
    void ignoresOutageOfNodeInMaintenance() {
        assertEquals(2, box(1).awa("status").code());
        Box.Result on = box(1).awa("maintenance", "on", "db-3", "--for", "1h", "--reason", "new disk");
        assertEquals(0, on.code(), on::toString);

        Box.Result shown = box(1).awa("status");
        assertEquals(0, shown.code(), shown::toString);
        assertTrue(shown.out().contains("INFO db-3: in maintenance until "), shown::toString);
        JsonObject window = node(box(2), "db-3").getJsonObject("maintenance");
        assertEquals("new disk", window.getString("reason"));
        assertFalse(window.getString("author").isEmpty());
        assertEquals(JsonValue.NULL, node(box(2), "db-1").get("maintenance"));

        awaitNextSecondAfterLastAlert(); // after maintenance, the same loss causes another alert
        assertEquals(0, box(2).awa("maintenance", "off", "db-3").code());
        assertEquals(2, box(1).awa("status").code());
        Box.Result service = box(1).awa("maintenance", "on", "billing");
        assertEquals(1, service.code());
        assertTrue(service.err().contains("awa services status"), service::toString);
    }

    @Test
    @Order(6)
    void showsOutagesAndAvailabilityInHistory() {
        box(3).start().awaitServing();
        await().atMost(TIMEOUT)
                .until(() -> events(box(1)).stream().anyMatch(line -> line.contains("db-3 is online again, after ")));

        Box.Result shown = box(1).awa("history", "db-3");
        assertEquals(0, shown.code(), shown::toString);
        assertEquals(
                1,
                shown.out()
                        .lines()
                        .filter(line -> line.matches("db-3 .* process ended"))
                        .count(),
                shown::toString);
        assertTrue(shown.out().contains("; no earlier events are available"), shown::toString);
        JsonObject json = Json.createReader(new StringReader(
                        box(2).awa("history", "db-3", "--json", "--since", "1h").out()))
                .readObject();
        JsonObject node = json.getJsonArray("nodes").getJsonObject(0);
        assertTrue(
                node.getJsonArray("outages").size() >= 2,
                node::toString); // a busy machine may cause another short outage
        double percent = node.getJsonNumber("availabilityPercent").doubleValue();
        assertTrue(percent > 0 && percent < 100, node::toString);
        assertEquals(1, box(1).awa("history", "db-9").code());
    }

    @Test
    @Order(7)
    void logsRestartOnceAndWithoutAlert() throws Exception {
        List<String> before = LogLines.alerts(box(1));
        assertEquals(0, box(2).stop());
        LogLines.assertOneLinePerEvent(box(2));
        box(2).start().awaitServing();
        awaitState(box(1), "db-2", "online");

        assertEquals(before, LogLines.alerts(box(1)));
        for (Box box : cluster.boxes()) {
            LogLines.assertOneLinePerEvent(box);
        }
    }

    @Test
    @Order(8)
    void showsStatusOfOtherNodesOrLastNodeTable() throws Exception {
        box(1).kill9();
        box(3).kill9();
        awaitState(box(2), "db-1", "offline");
        Files.writeString(box(3).data().resolve("identity"), "rubbish");
        try (Stream<Path> log = Files.list(box(3).data().resolve("log"))) {
            for (Path file : log.toList()) {
                Files.write(file, "rubbish".getBytes(StandardCharsets.UTF_8));
            }
        }
        Box.Result alone = box(3).awa("status");
        assertEquals(2, alone.code(), alone::toString);
        assertTrue(alone.err().contains("awa: asked db-2 at "), alone::toString);

        box(2).kill9();
        Box.Result unreachable = box(3).awa("status");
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
        assertEquals(0, box(1).awa("config", "set", "awa.notify.hold", time).code());
    }

    private Box box(int number) {
        return cluster.box(number);
    }

    private static List<String> events(Box box) {
        return box.awa("events").out().lines().toList();
    }

    private static void awaitState(Box viewer, String name, String state) {
        await(viewer.name() + " shows " + name + " " + state)
                .atMost(TIMEOUT)
                .until(() -> state(viewer, name).equals(state));
    }

    /** Uses a connection instead of a command, which would take longer than the stall. */
    private static String state(Box viewer, String name) {
        try (var server = viewer.connect()) {
            return server.status().nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow()
                    .state()
                    .word();
        }
    }

    private void awaitNextSecondAfterLastAlert() {
        List<String> alerts = LogLines.alerts(box(2));
        Instant last = Instant.parse(alerts.get(alerts.size() - 1).split(" ", 2)[0]);
        await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(last.plusSeconds(1)));
    }

    private static JsonObject node(Box viewer, String name) {
        return json(viewer).getJsonArray("nodes").getValuesAs(JsonObject.class).stream()
                .filter(node -> node.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject json(Box viewer) {
        return Json.createReader(new StringReader(viewer.awa("status", "--json").out()))
                .readObject();
    }
}
