package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.WebhookServer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;

/** The data that must survive a rollback: keys, jobs, a leader task, a lock, a failover package, a failed action and an open alert. */
final class RollbackWorkload implements AutoCloseable {

    private final WebhookServer chat = new WebhookServer();
    private final Path home;
    private final MarkerPackage disk;
    private String locks = "";
    private int keys;

    RollbackWorkload(Path home) {
        this.home = home;
        this.disk = new MarkerPackage(home, "disk");
    }

    void configure(LaunchedServer node) throws IOException {
        Path packages = Files.createDirectories(home.resolve("packages"));
        Files.writeString(node.directory().resolve("awa.properties"), """
                awa.lease=10s
                awa.packages=%1$s
                awa.security.allow-readable-secrets=true
                awa.receivers.ops.kind=webhook
                awa.receivers.ops.url=%2$s
                awa.services.cache.probe=command
                awa.services.cache.command=test -e %3$s/cache-runs || exit 2
                awa.services.cache.start=test -e %3$s/repaired && touch %3$s/cache-runs
                awa.services.cache.commands=anywhere
                """.formatted(packages, chat.url(), home));
    }

    void create(LaunchedServer node) throws IOException {
        run(node, "package", "init", disk.write());
        eventually(() -> run(node, "schedule", "run", "report"));
        eventually(() -> run(node, "schedule", "run", "take-lock"));
        run(node, "schedule", "pause", "take-lock");
        eventually(() -> assertTrue(node.awa("services", "status").out().contains("cache")));
        assertEquals(1, node.awa("services", "start", "cache").code());
        eventually(() -> {
            locks = run(node, "lock", "list", "--json");
            assertTrue(locks.contains("migration"), locks);
            assertEquals(1, alertIds("raised").size(), chat.alerts()::toString);
        });
        assertIntact(node);
    }

    /** Waits until a write and a run of each frequent job have succeeded. */
    void assertProgress(LaunchedServer node) throws IOException {
        keys++;
        eventually(() -> run(node, "kv", "set", "app/" + keys, "value " + keys));
        for (String job : RollbackApplication.FREQUENT_JOBS) {
            int before = lines(job).size();
            eventually(() -> assertTrue(lines(job).size() > before, job + " does not run"));
        }
    }

    void assertIntact(LaunchedServer node) {
        eventually(() -> {
            for (int key = 1; key <= keys; key++) {
                assertEquals("value " + key + "\n", run(node, "kv", "get", "app/" + key));
            }
            assertEquals(locks, run(node, "lock", "list", "--json"));
            JsonObject status = node.status();
            assertFalse(status.toString().contains("record-unreadable"), status::toString);
            assertEquals("running", row(status, "packages", "disk").getString("state"));
            assertEquals("failed", row(status, "actions", "cache").getString("state"));
            assertEquals("paused", row(status, "jobs", "take-lock").getString("state"));
            assertFalse(row(status, "leaderships", "import").isNull("leader"));
            assertTrue(node.awa("schedule", "history", "report").out().contains("out of paper"));
        });
        assertEquals(List.of(), alertIds("cleared"));
    }

    /** Continues the work that the other release began, and checks that nothing ran twice. */
    void finish(LaunchedServer node) throws IOException {
        Files.createFile(home.resolve("repaired"));
        run(
                node,
                "action",
                "retry",
                row(node.status(), "actions", "cache").get("id").toString());
        run(node, "schedule", "run", "report");
        run(node, "schedule", "run", "take-lock");
        run(node, "package", "stop", "disk");

        disk.awaitState(node, "halted .*");
        eventually(() -> {
            assertTrue(Files.exists(home.resolve("cache-runs")));
            assertEquals(List.of("acquired", "refused"), lines("lock-attempts"));
            assertEquals(alertIds("raised"), alertIds("cleared"));
        });
        assertEquals(1, alertIds("raised").size());
        assertEquals(List.of(), disk.calls("twice|fence .*"));
        for (String job : RollbackApplication.FREQUENT_JOBS) {
            List<String> runs = lines(job);
            assertEquals(runs.stream().distinct().toList(), runs, job);
        }
        List<Long> tokens = lines("tokens").stream().map(Long::valueOf).toList();
        assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
    }

    /** Delivery is at least once, so a message may be repeated with the same id. */
    private List<String> alertIds(String state) {
        List<String> alerts = chat.alerts();
        return IntStream.range(0, alerts.size())
                .filter(index -> alerts.get(index).startsWith(state + " action-failed "))
                .mapToObj(index -> chat.field(index, "id"))
                .distinct()
                .toList();
    }

    private static JsonObject row(JsonObject status, String section, String name) {
        return status.getJsonArray(section).getValuesAs(JsonObject.class).stream()
                .filter(row -> row.getString("name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is missing from the " + section + ": " + status));
    }

    private List<String> lines(String file) throws IOException {
        return Files.exists(home.resolve(file)) ? Files.readAllLines(home.resolve(file)) : List.of();
    }

    static String run(LaunchedServer node, String... command) {
        LaunchedServer.Result result = node.awa(command);
        assertEquals(0, result.code(), () -> String.join(" ", command) + ": " + result + node.log());
        return result.out();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(LaunchedServer.LONGEST)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        chat.close();
    }
}
