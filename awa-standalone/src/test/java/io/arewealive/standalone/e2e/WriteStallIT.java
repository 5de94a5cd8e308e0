package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.jmx.Server;
import io.arewealive.kv.KvValue;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.WebhookServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers whose disks are full. A limit on the size of files simulates that without privileges. */
class WriteStallIT {

    private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path home;

    @Test
    void stallRaisesOneAlertAndIsShownEverywhere() throws Exception {
        assumeTrue(Files.isExecutable(PRLIMIT), "prlimit is not installed");
        try (var pager = new WebhookServer();
                LaunchedCluster cluster = LaunchedCluster.of(home, 3, node -> configure(node, pager))) {
            MarkerPackage web = startPackage(cluster);
            LaunchedServer leader = named(cluster, cluster.server(1).status().getString("leader"));
            List<LaunchedServer> followers =
                    cluster.servers().stream().filter(node -> node != leader).toList();

            followers.forEach(node -> limitFiles(node, 300_000));
            fillLog(leader);

            await().atMost(LIMIT).until(() -> pager.alerts().contains("raised writes-stalled cluster"));
            for (LaunchedServer node : cluster.servers()) {
                try (Server server = node.connect()) {
                    assertTrue(server.status().quorum());
                    assertEquals(
                            ProblemCode.WRITES_STALLED,
                            server.status().problems().get(0).code());
                }
                assertFalse(web.state(node).startsWith("running"), node.name());
            }
            LaunchedServer.Result check = Launcher.run(
                    home,
                    List.of(
                            Path.of("src/dist/bin/check_awa").toAbsolutePath().toString(),
                            "-H",
                            Agent.of(leader).address(),
                            "-C",
                            "look"));
            assertEquals(2, check.code(), check::toString);
            assertTrue(check.out().contains("writes are stalled"), check::toString);

            followers.forEach(node -> limitFiles(node, 1L << 40));
            await().atMost(LIMIT).until(() -> pager.alerts().contains("cleared writes-stalled cluster"));
            web.awaitState(leader, "running on .*");
            assertEquals(
                    List.of("raised writes-stalled cluster", "cleared writes-stalled cluster"),
                    pager.alerts().stream()
                            .filter(alert -> alert.contains("writes-stalled"))
                            .toList());
            assertEquals(List.of(), web.calls("twice"));
        }
    }

    @Test
    @Tag("long")
    void packageLeavesAFullDiskAndTheStatusNamesThatDisk() throws Exception {
        assumeTrue(Files.isExecutable(PRLIMIT), "prlimit is not installed");
        try (var pager = new WebhookServer();
                LaunchedCluster cluster = LaunchedCluster.of(home, 3, node -> configure(node, pager))) {
            MarkerPackage web = startPackage(cluster);
            LaunchedServer full = named(cluster, web.state(cluster.server(1)).substring("running on ".length()));
            LaunchedServer other = cluster.servers().stream()
                    .filter(node -> node != full)
                    .findFirst()
                    .orElseThrow();

            limitFiles(full, 300_000);
            fillLog(other);

            web.awaitState(other, "running on (?!" + full.name() + ").*");
            String explanation = other.awa("package", "explain", "web").out();
            assertFalse(explanation.contains("process ended"), explanation);
            assertFalse(web.state(full).startsWith("running"), web.state(full));
            String status = full.awa("status").out();
            assertTrue(status.contains("[log-not-writable]"), status);
            assertFalse(status.contains("[node-behind]") || status.contains("no quorum"), status);
        }
    }

    private void configure(LaunchedServer node, WebhookServer pager) {
        Agent.prepare(node.withoutDatabase());
        try {
            Files.writeString(
                    node.directory().resolve("awa.properties"),
                    "awa.packages=" + Files.createDirectories(home.resolve("packages"))
                            + "\nawa.receivers.ops.kind=webhook\nawa.receivers.ops.url=" + pager.url() + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private MarkerPackage startPackage(LaunchedCluster cluster) throws IOException {
        var web = new MarkerPackage(home, "web");
        LaunchedServer.Result result = cluster.server(1).awa("package", "init", web.write("stop_timeout=3"));
        assertEquals(0, result.code(), result::toString);
        web.awaitState(cluster.server(1), "running on .*");
        await().atMost(LIMIT)
                .until(() -> cluster.server(1).status().getJsonArray("voters").size() == 3);
        return web;
    }

    private static LaunchedServer named(LaunchedCluster cluster, String name) {
        return cluster.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The value does not fit into the first file of the log, so each server has to create a larger file. */
    private static void fillLog(LaunchedServer node) {
        try (Server server = node.connect()) {
            server.keyValue().set("ballast", KvValue.of(new byte[400_000]));
        }
    }

    private static void limitFiles(LaunchedServer node, long bytes) {
        LaunchedServer.Result result = Launcher.run(
                node.directory(),
                List.of(PRLIMIT.toString(), "--pid", Long.toString(node.pid()), "--fsize=" + bytes + ":"));
        assertEquals(0, result.code(), result::toString);
    }
}
