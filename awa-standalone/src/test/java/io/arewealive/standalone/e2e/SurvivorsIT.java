package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The output of commands on the remaining servers when one is killed, hangs or stops. After each test, all three servers are running. */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class SurvivorsIT {

    private LaunchedCluster cluster;

    @BeforeAll
    void start(@TempDir Path home) {
        cluster = LaunchedCluster.of(home, 3);
    }

    @AfterEach
    void restore() {
        cluster.restore();
        cluster.servers().forEach(LaunchedServer::awaitHealthy);
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("A17")
    void reportsKilledServerOfflineBecauseProcessEnded() {
        cluster.server(3).kill9();

        for (LaunchedServer survivor : List.of(cluster.server(1), cluster.server(2))) {
            awaitState(survivor, "db-3", "offline");
            assertEquals("process ended", node(survivor, "db-3").getString("reason"));
            LaunchedServer.Result shown = survivor.awa("status");
            assertEquals(2, shown.code(), shown::toString);
            assertTrue(
                    shown.out().lines().anyMatch(line -> line.matches("db-3 .* Offline .* process ended.*")),
                    shown::toString);
            assertEquals(
                    1,
                    shown.out()
                            .lines()
                            .filter(line -> line.startsWith("CRITICAL"))
                            .count(),
                    shown::toString);
        }
        LaunchedServer.Result itself = cluster.server(3).awa("status");
        assertEquals(2, itself.code(), itself::toString);
        assertTrue(itself.err().contains("has exited"), itself::toString);
    }

    @Test
    void reportsHangingServerUnreachableUntilItResumes() throws Exception {
        long pid = cluster.server(2).pid();
        cluster.server(2).signal("STOP");
        try {
            for (LaunchedServer survivor : List.of(cluster.server(1), cluster.server(3))) {
                awaitState(survivor, "db-2", "offline");
                assertEquals("unreachable", node(survivor, "db-2").getString("reason"));
            }
        } finally {
            cluster.server(2).signal("CONT");
        }

        cluster.awaitAllOnline();
        assertEquals(pid, cluster.server(2).pid());
        assertTrue(cluster.server(2).isRunning());
    }

    @Test
    @Tag("A17")
    void stoppedServerLeavesGracefullyAndExitsWith0() throws Exception {
        Instant asked = Instant.now();
        assertEquals(0, cluster.server(1).stop(), cluster.server(1).log());
        Duration taken = Duration.between(asked, Instant.now());
        assertTrue(
                taken.toMillis() < 30_000,
                () -> taken + ": " + cluster.server(1).log());

        for (LaunchedServer survivor : List.of(cluster.server(2), cluster.server(3))) {
            awaitState(survivor, "db-1", "left");
            LaunchedServer.Result shown = survivor.awa("status");
            assertEquals(1, shown.code(), shown::toString);
            assertTrue(shown.out().lines().anyMatch(line -> line.matches("db-1 .* Left .*")), shown::toString);
        }

        cluster.server(1).start().awaitServing();
        cluster.awaitAllOnline();
    }

    private static void awaitState(LaunchedServer viewer, String name, String state) {
        await(viewer.name() + " shows " + name + " " + state)
                .atMost(Duration.ofSeconds(60))
                .until(() -> node(viewer, name).getString("status").equals(state));
    }

    private static JsonObject node(LaunchedServer viewer, String name) {
        return viewer.status().getJsonArray("nodes").getValuesAs(JsonObject.class).stream()
                .filter(node -> node.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }
}
