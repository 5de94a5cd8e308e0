package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.Server;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaces all servers of a cluster by new ones with empty disks while a client writes, as docs/recovery.md describes it: the new server
 * joins, then the old one is stopped and deleted.
 */
class ReplaceIT {

    private static final Duration POLL = Duration.ofMillis(50);

    @TempDir
    private Path home;

    @Test
    @Tag("long")
    @Tag("C16")
    void replacesBothServersOfTwoWithoutLosingWrites() throws Exception {
        replace(2, 2, Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @Tag("long")
    void replacesOneServerEvery5Seconds(int size) throws Exception {
        replace(size, 10, Duration.ofSeconds(5));
    }

    private void replace(int size, int rounds, Duration every) throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, size);
                var journal = new Journal(home.resolve("acknowledged"))) {
            List<LaunchedServer> alive = new CopyOnWriteArrayList<>(cluster.servers());
            var writer = Writer.withPauses(alive, journal);
            var thread = new Thread(writer, "writer");
            thread.setDaemon(true);
            thread.start();
            try (Watcher watcher = Watcher.start(alive, ReplaceIT::quorumLoss)) {
                for (int round = 1; round <= rounds; round++) {
                    long begin = System.nanoTime();
                    replaceOldest(alive, size + round);
                    long before = writer.acknowledged();
                    await("writes continue")
                            .atMost(LaunchedServer.LONGEST)
                            .until(() -> writer.acknowledged() > before + 2);
                    await("the next round")
                            .atMost(LaunchedServer.LONGEST)
                            .until(() -> System.nanoTime() - begin >= every.toNanos());
                }
                writer.stop();
                thread.join(LaunchedServer.LONGEST.toMillis());
                assertEquals(List.of(), watcher.violations());
                assertTrue(watcher.checks() > 20 * rounds, () -> watcher.checks() + " checks");
                assertHasAcknowledgedWrites(alive, writer);
            } finally {
                writer.stop();
                alive.forEach(LaunchedServer::close);
            }
        }
    }

    /** Between two leaders, there is a short time without one; that does not count as a loss. */
    private static Optional<String> quorumLoss(ClusterStatus status) {
        return status.problems().stream()
                .map(Problem::message)
                .filter(message -> message.startsWith("no quorum: "))
                .findFirst();
    }

    private void replaceOldest(List<LaunchedServer> alive, int number) throws IOException, InterruptedException {
        LaunchedServer added = new LaunchedServer(home, "db-" + number).withoutDatabase();
        added.start("--join", alive.get(0).address()).awaitServing();
        await(added.name() + " is synced")
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(POLL)
                .ignoreExceptions()
                .until(() -> isSynced(added));
        alive.add(added);
        LaunchedServer oldest = alive.remove(0);
        assertEquals(0, oldest.stop(), oldest::log);
        await(oldest.name() + " can be deleted").atMost(LaunchedServer.LONGEST).until(() -> {
            LaunchedServer.Result deleted = added.awa("node", "delete", oldest.name());
            return deleted.code() == 0 || deleted.err().contains("no node has the name");
        });
    }

    private static boolean isSynced(LaunchedServer node) {
        try (Server server = node.connect()) {
            ClusterStatus status = server.refreshStatus(Duration.ofSeconds(1));
            return status.synced() && status.quorum();
        }
    }

    /** Asserts that every server has each acknowledged write at the version that the response named. */
    static void assertHasAcknowledgedWrites(List<LaunchedServer> alive, Writer writer) throws IOException {
        List<Journal.Entry> entries = writer.entries();
        assertTrue(entries.size() > 20, entries::toString);
        for (LaunchedServer node : alive) {
            await(node.name() + " has all writes")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> Picture.of(node).version()
                            >= entries.get(entries.size() - 1).version());
            Picture picture = Picture.of(node).assertConsistent(node.name());
            for (Journal.Entry entry : entries) {
                assertEquals(
                        entry.commandId(),
                        picture.changes()
                                .get((int) entry.version() - 1)
                                .commandId()
                                .toString(),
                        entry::toString);
            }
        }
    }
}
