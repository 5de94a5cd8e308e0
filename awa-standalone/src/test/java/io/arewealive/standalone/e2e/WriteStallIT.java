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
                Boxes cluster = Boxes.of(home, 3, box -> configure(box, pager))) {
            MarkerPackage web = startPackage(cluster);
            Box leader = named(cluster, cluster.box(1).status().getString("leader"));
            List<Box> followers =
                    cluster.boxes().stream().filter(box -> box != leader).toList();

            followers.forEach(box -> limitFiles(box, 300_000));
            fillLog(leader);

            await().atMost(LIMIT).until(() -> pager.alerts().contains("raised writes-stalled cluster"));
            for (Box box : cluster.boxes()) {
                try (Server server = box.connect()) {
                    assertTrue(server.status().quorum());
                    assertEquals(
                            ProblemCode.WRITES_STALLED,
                            server.status().problems().get(0).code());
                }
                assertFalse(web.state(box).startsWith("running"), box.name());
            }
            Box.Result check = Launcher.run(
                    home,
                    List.of(
                            Path.of("src/dist/bin/check_awa").toAbsolutePath().toString(),
                            "-H",
                            Agent.of(leader).address(),
                            "-C",
                            "look"));
            assertEquals(2, check.code(), check::toString);
            assertTrue(check.out().contains("writes are stalled"), check::toString);

            followers.forEach(box -> limitFiles(box, 1L << 40));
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
                Boxes cluster = Boxes.of(home, 3, box -> configure(box, pager))) {
            MarkerPackage web = startPackage(cluster);
            Box full = named(cluster, web.state(cluster.box(1)).substring("running on ".length()));
            Box other = cluster.boxes().stream()
                    .filter(box -> box != full)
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

    private void configure(Box box, WebhookServer pager) {
        Agent.prepare(box.withoutDatabase());
        try {
            Files.writeString(
                    box.directory().resolve("awa.properties"),
                    "awa.packages=" + Files.createDirectories(home.resolve("packages"))
                            + "\nawa.receivers.ops.kind=webhook\nawa.receivers.ops.url=" + pager.url() + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private MarkerPackage startPackage(Boxes cluster) throws IOException {
        var web = new MarkerPackage(home, "web");
        Box.Result result = cluster.box(1).awa("package", "init", web.write("stop_timeout=3"));
        assertEquals(0, result.code(), result::toString);
        web.awaitState(cluster.box(1), "running on .*");
        await().atMost(LIMIT)
                .until(() -> cluster.box(1).status().getJsonArray("voters").size() == 3);
        return web;
    }

    private static Box named(Boxes cluster, String name) {
        return cluster.boxes().stream()
                .filter(box -> box.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The value does not fit into the first file of the log, so each server has to create a larger file. */
    private static void fillLog(Box box) {
        try (Server server = box.connect()) {
            server.keyValue().set("ballast", KvValue.of(new byte[400_000]));
        }
    }

    private static void limitFiles(Box box, long bytes) {
        Box.Result result = Launcher.run(
                box.directory(),
                List.of(PRLIMIT.toString(), "--pid", Long.toString(box.pid()), "--fsize=" + bytes + ":"));
        assertEquals(0, result.code(), result::toString);
    }
}
