package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a cluster to a file, loses all its servers and starts a new cluster from the file. */
@Tag("R10")
class BackupIT {

    @Test
    void restoresClusterOfTwoFromBackup(@TempDir Path home) throws Exception {
        try (LaunchedCluster previous = LaunchedCluster.of(home, 2)) {
            LaunchedServer source = previous.server(2);
            done(source.awa("node", "add", "waiting", "127.1.0.9", "7800"));
            done(source.awa("config", "set", "awa.voters.max", "5"));
            long version = source.status().getJsonNumber("version").longValue();
            Path file = source.directory().resolve("all.bak");

            done(source.awa("backup", "all.bak"));

            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            LaunchedServer.Result again = source.awa("backup", "all.bak");
            assertEquals(1, again.code(), again::toString);
            assertTrue(again.err().contains("all.bak already exists"), again::toString);
            done(source.awa("backup", "--force", "all.bak"));
            Path restored = Files.createDirectory(home.resolve("restored"));
            restoreWhileClusterIsRunning(restored, file);
            previous.server(1).kill9();
            LaunchedServer.Result withoutQuorum = source.awa("backup", "other.bak");
            assertTrue(withoutQuorum.code() == 106 || withoutQuorum.code() == 107, withoutQuorum::toString);
            assertFalse(Files.exists(source.directory().resolve("other.bak")));
            previous.server(2).kill9();

            rejectInvalidBackups(source, file);
            startFromBackup(restored, version);
        }
    }

    /** An operator who restores before the old cluster is stopped gets an explanation and loses no data. */
    private static void restoreWhileClusterIsRunning(Path place, Path file) throws IOException {
        try (LaunchedServer early = new LaunchedServer(place, "early").withoutDatabase()) {
            LaunchedServer.Result restored = done(early.awa("restore", file.toString(), "--name", "db-1"));
            assertTrue(restored.out().contains("this is a new cluster"), restored::toString);

            Files.delete(early.directory()
                    .resolve("cluster_info.json")); // the command recommends to start the server with --data alone
            assertEquals(77, early.start().awaitEnd(LaunchedServer.LONGEST), early::log);
            assertTrue(early.log().contains("node=db-1 "), early::log);
            assertTrue(early.log().contains("stop the other server"), early::log);
            assertFalse(early.log().contains("empty"), early::log);
        }
    }

    private static void rejectInvalidBackups(LaunchedServer server, Path file) throws IOException {
        LaunchedServer.Result full = server.awa("restore", file.toString());
        assertEquals(1, full.code(), full::toString);
        assertTrue(full.err().contains("is not empty"), full::toString);
        byte[] whole = Files.readAllBytes(file);
        byte[] damaged = whole.clone();
        damaged[whole.length / 2] ^= 1;
        Files.write(server.directory().resolve("damaged.bak"), damaged);
        Files.write(
                server.directory().resolve("foreign.bak"),
                "something else".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        for (String name : new String[] {"damaged.bak", "foreign.bak", "missing.bak"}) {
            LaunchedServer.Result bad = server.awa("restore", name, "--data", "elsewhere");
            assertEquals(65, bad.code(), bad::toString);
            assertTrue(bad.err().contains(name), bad::toString);
        }
        assertFalse(Files.exists(server.directory().resolve("elsewhere")));
    }

    private static void startFromBackup(Path place, long version) throws IOException {
        try (LaunchedServer first = new LaunchedServer(place, "db-1");
                LaunchedServer second = new LaunchedServer(place, "db-2").withoutDatabase()) {
            Files.move(place.resolve("early").resolve("data"), first.data());

            first.start().awaitServing();
            await("the restored node is the leader")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> first.awa("log", "noop").code() == 0);
            assertEquals("db-1", first.status().getString("leader"));
            await("the restored node updates its row in the node table")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> first.status().getJsonNumber("version").longValue() > version);
            assertTrue(first.awa("config", "show").out().contains("awa.voters.max=5"));
            await("the database, which opens after the start, has the event")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() ->
                            first.awa("events").out().contains("a new cluster begins with a backup of cluster awa"));
            String reserved = first.awa("node", "show", "db-2").out();

            second.start("--join", first.address()).awaitServing();

            await("db-2 takes over its row in the node table")
                    .atMost(LaunchedServer.LONGEST)
                    .pollInterval(Duration.ofMillis(300))
                    .until(() -> first.awa("node", "list")
                            .out()
                            .lines()
                            .anyMatch(line -> line.startsWith("db-2 ") && line.contains(" yes ")));
            assertEquals(
                    reserved.lines().skip(1).findFirst().orElse("").replaceAll(".* ", ""),
                    first.awa("node", "show", "db-2")
                            .out()
                            .lines()
                            .skip(1)
                            .findFirst()
                            .orElse("")
                            .replaceAll(".* ", ""),
                    "db-2 keeps the id from the backup");
            assertNotEquals("", reserved);
            await("db-2 has the restored table")
                    .atMost(LaunchedServer.LONGEST)
                    .untilAsserted(() -> done(second.awa("node", "show", "waiting")));
        }
    }

    private static LaunchedServer.Result done(LaunchedServer.Result result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
