package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.Server;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews the keys of three running servers while a client writes, as docs/security.md describes it. */
@Tag("A20")
class RotationIT {

    private static final String KEYS = "cluster.p12";

    /** On a busy machine, servers pause for longer than the default allows. */
    private static final String LONG_TIMEOUT = "awa.liveness.suspect=5s\n";

    @TempDir
    private Path home;

    @Test
    @Tag("long") // KeysIT in awa-core tests the same within one process
    void renewsKeysWithoutOutageAndRejectsOldKeys() throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.withKeys(home, 3, number -> LONG_TIMEOUT);
                var journal = new Journal(home.resolve("acknowledged"));
                var late = new LaunchedServer(home, "db-4")) {
            LaunchedServer first = cluster.server(1);
            copyKeys(first, late);
            ClusterStatus before = status(first);
            List<Long> events = lastEvents(cluster);
            var writer = Writer.withPauses(cluster.servers(), journal);
            var thread = new Thread(writer, "writer");
            thread.setDaemon(true);
            thread.start();
            try (Watcher watcher = Watcher.start(cluster.servers(), now -> difference(before, now))) {
                for (int stage = 1; stage <= 3; stage++) {
                    renewKeys(cluster, stage);
                    long acknowledged = writer.acknowledged();
                    await("writes continue")
                            .atMost(LaunchedServer.LONGEST)
                            .until(() -> writer.acknowledged() > acknowledged + 5);
                }
                await("one side of each of the three connections has reconnected")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> cluster.servers().stream()
                                        .mapToLong(node -> linesWith(node, "its certificates are no longer trusted"))
                                        .sum()
                                >= 3);
                late.start("--join", first.address());
                await("the server with the old keys is rejected")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> first.awa("status").out().contains("keys: "));
                writer.stop();
                thread.join(LaunchedServer.LONGEST.toMillis());

                assertEquals(List.of(), watcher.violations(), () -> logs(cluster));
                assertTrue(watcher.checks() > 100, () -> watcher.checks() + " checks");
                assertEquals(events, lastEvents(cluster), "no server suspected another one, not even briefly");
                assertTrue(writer.acknowledged() > 15);
                assertTrue(late.log().contains("keys: "), late::log);
            }
        }
    }

    /** Copies all files of the cluster's keys, as they are before the renewal. */
    private static void copyKeys(LaunchedServer from, LaunchedServer to) throws IOException {
        try (Stream<Path> files = Files.list(from.directory())) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("cluster."))
                    .toList()) {
                Files.copy(file, to.directory().resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void renewKeys(LaunchedCluster cluster, int stage) throws IOException {
        LaunchedServer first = cluster.server(1);
        LaunchedServer.Result renewed = first.awa("init", "--renew");
        assertEquals(0, renewed.code(), renewed::toString);
        assertTrue(renewed.out().contains("stage " + stage + " of 3"), renewed::toString);
        for (LaunchedServer other : cluster.servers().subList(1, 3)) {
            Files.copy(
                    first.directory().resolve(KEYS),
                    other.directory().resolve(KEYS),
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        for (LaunchedServer node : cluster.servers()) {
            await(node.name() + " has reached stage " + stage)
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> linesWith(node, KEYS + " was read again") == stage);
        }
    }

    private static long linesWith(LaunchedServer node, String text) {
        return node.log().lines().filter(line -> line.contains(text)).count();
    }

    private static String logs(LaunchedCluster cluster) {
        return cluster.servers().stream().map(LaunchedServer::log).collect(Collectors.joining("\n"));
    }

    private static Optional<String> difference(ClusterStatus before, ClusterStatus now) {
        boolean same = now.quorum()
                && now.leader().equals(before.leader())
                && now.term() == before.term()
                && now.voters().equals(before.voters())
                && now.summary().online() == 3;
        return same
                ? Optional.empty()
                : Optional.of(now.takenAt() + " term " + now.term() + " leader " + now.leader() + " quorum "
                        + now.quorum() + " voters " + now.voters() + " " + now.summary());
    }

    private static List<Long> lastEvents(LaunchedCluster cluster) {
        return cluster.servers().stream()
                .map(node -> {
                    try (Server server = node.connect()) {
                        return server.events().since(EventStream.LOCAL, 0, 1_000).stream()
                                .filter(event -> event.type() == EventType.NODE_STATUS)
                                .mapToLong(Event::number)
                                .max()
                                .orElse(0);
                    }
                })
                .toList();
    }

    private static ClusterStatus status(LaunchedServer node) {
        try (Server server = node.connect()) {
            return server.status();
        }
    }
}
