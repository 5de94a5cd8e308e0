package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands by which an operator changes the voters and the log of real servers. */
@Tag("R9")
@Tag("R10")
@Tag("R11")
class MembersIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ROUNDS = Integer.getInteger("test.rounds", 1);

    /** After ten periods with this many writes, the log no longer has its first entries, and a node that missed them gets a snapshot. */
    private static final int ENTRIES = 150;

    @Test
    @Tag("long")
    void staysLinearizableWhileVotersChange(@TempDir Path home) throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 4);
                var clients = new KvClients(cluster, Long.getLong("test.seed", System.nanoTime()))) {
            clients.awaitOperations(200);
            for (int round = 0; round < ROUNDS; round++) {
                LaunchedServer viewer = cluster.server(2);
                LaunchedServer leader = server(cluster, log(viewer).getString("leader"));
                LaunchedServer nonVoter = server(cluster, observer(log(viewer)));
                assertSucceeded(viewer.awa("member", "add", nonVoter.name(), "--timeout", "60"));
                clients.awaitOperations(60);
                LaunchedServer.Result removed = nonVoter.awa("member", "remove", leader.name(), "--timeout", "60");
                assertSucceeded(removed);
                assertTrue(!removed.out().contains(leader.name()), removed::toString);
                assertEquals("removed", member(log(nonVoter), leader.name()).getString("votes"));
                clients.awaitOperations(60);
                leader.kill9();
                clients.awaitOperations(60);
                leader.start().awaitServing();
                assertSucceeded(leader.awa("member", "add", leader.name(), "--timeout", "60"));
                clients.awaitOperations(60);
            }
            cluster.awaitAllOnline();
            clients.finishAndCheck("members added and removed");
            LaunchedServer.Result unknown = cluster.server(1).awa("member", "add", "nobody");
            assertEquals(1, unknown.code(), unknown::toString);
        }
    }

    /** The snapshot is so large that the node can be killed while it writes it. */
    @Test
    @Tag("long")
    void recoversFromKillDuringSnapshotInstallation(@TempDir Path home) throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3)) {
            LaunchedServer late = cluster.server(3);
            late.kill9();
            byte[] value = new byte[KvValue.MAX_BYTES];
            Random random = new Random(5);
            try (Server server = cluster.server(1).connect()) {
                for (int i = 0; i < 12; i++) {
                    random.nextBytes(value);
                    assertInstanceOf(
                            Outcome.Done.class, server.keyValue().set("large/" + i, KvValue.of(value.clone())));
                }
            }
            Path unfinished = late.data().resolve("log/snapshot.tmp");
            int attempts = 0;
            do { // repeated if the node was faster than the kill
                tenPeriods(cluster);
                Instant started = Instant.now();
                late.start();
                await("the node installs a snapshot")
                        .atMost(LaunchedServer.LONGEST)
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .ignoreException(NoSuchFileException.class)
                        .until(() -> hasSnapshotSince(started, late));
                late.kill9();
            } while (!Files.exists(unfinished) && ++attempts < 5);
            assertTrue(Files.exists(unfinished), "each time, the node had the whole snapshot before it was killed");
            late.start().awaitServing();
            cluster.awaitAllOnline();
            try (Server server = late.connect()) {
                await("the node has the last value")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> {
                            Reading<Optional<KvEntry>> read =
                                    server.keyValue().get("large/11", Consistency.LOCAL, TIMEOUT);
                            return read instanceof Reading.Found<Optional<KvEntry>> found
                                    && found.value()
                                            .filter(last -> last.value().equals(KvValue.of(value)))
                                            .isPresent();
                        });
            }
        }
    }

    /** Whether the server has begun to write a snapshot since then, even if it is incomplete. */
    private static boolean hasSnapshotSince(Instant time, LaunchedServer node) throws IOException {
        try (Stream<Path> files = Files.list(node.data().resolve("log"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("snapshot"))
                    .toList()) {
                if (Files.getLastModifiedTime(file).toInstant().isAfter(time)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static void tenPeriods(LaunchedCluster cluster) {
        for (int period = 0; period < 10; period++) {
            write(cluster.server(1), period, ENTRIES);
            LaunchedServer.Result taken = cluster.server(1).awa("log", "snapshot");
            assertTrue(taken.out().matches("snapshot at index \\d+\\n"), taken::toString);
        }
        assertSucceeded(cluster.server(2).awa("log", "snapshot"));
    }

    private static void write(LaunchedServer node, int period, int keys) {
        try (Server server = node.connect()) {
            boolean all = IntStream.range(0, keys)
                    .parallel()
                    .mapToObj(i -> server.keyValue().set("small/" + i, KvValue.of("period " + period)))
                    .allMatch(Outcome.Done.class::isInstance);
            assertTrue(all, "a write of period " + period + " was not done");
        }
    }

    private static void assertSucceeded(LaunchedServer.Result result) {
        assertEquals(0, result.code(), result::toString);
    }

    private static LaunchedServer server(LaunchedCluster cluster, String name) {
        return cluster.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String observer(JsonObject log) {
        return log.getJsonArray("members").getValuesAs(JsonObject.class).stream()
                .filter(member -> member.getString("role").equals("observer"))
                .findFirst()
                .orElseThrow()
                .getString("name");
    }

    private static JsonObject member(JsonObject log, String name) {
        return log.getJsonArray("members").getValuesAs(JsonObject.class).stream()
                .filter(member -> member.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject log(LaunchedServer node) {
        LaunchedServer.Result result = node.awa("log", "status", "--json");
        assertEquals(0, result.code(), result::toString);
        return Json.createReader(new StringReader(result.out())).readObject();
    }
}
