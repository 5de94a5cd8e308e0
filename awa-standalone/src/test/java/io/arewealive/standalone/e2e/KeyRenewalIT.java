package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.security.KeyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code awa keys renew} on three servers while a client writes. {@link OperationsIT} has the short variant. */
class KeyRenewalIT {

    private static final String KEYS = "cluster.p12";
    private static final int STAGES = 3;

    /** The client writes keys, not rows of the node table, because a renewal requires the node of each row to be online. */
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isWriting = new AtomicBoolean(true);

    @Test
    @Tag("long")
    void completesRenewalFromEveryStageWithoutLosingWrites(@TempDir Path home) throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.withKeys(home, 3)) {
            var writer = new Thread(() -> write(cluster), "writer");
            writer.start();
            try {
                renew(cluster, cluster.server(2));
                for (int stage = 1; stage <= STAGES; stage++) {
                    // The server that is a stage ahead continues the renewal, or one that is behind.
                    for (LaunchedServer continuing : List.of(cluster.server(1), cluster.server(3))) {
                        interruptIn(stage, cluster);
                        renew(cluster, continuing);
                    }
                }
            } finally {
                isWriting.set(false);
                writer.join(LaunchedServer.LONGEST.toMillis());
            }

            // A restart needs new connections, which only the renewed keys can establish.
            assertEquals(0, cluster.server(3).stop());
            cluster.restore();
            for (LaunchedServer server : cluster.servers()) {
                LaunchedServer.Result stored = server.awa("kv", "list", "load/", "--timeout", "60");
                Set<String> lost = new TreeSet<>(acknowledged);
                stored.out().lines().forEach(lost::remove);
                assertEquals(Set.of(), lost, () -> server.name() + ": " + stored.err());
            }
        }
    }

    private void write(LaunchedCluster cluster) {
        for (int number = 0; isWriting.get(); number++) {
            String name = Integer.toString(number);
            if (cluster.server(number % 3 + 1)
                            .awa("kv", "set", "load/" + name, name)
                            .code()
                    == 0) {
                acknowledged.add(name);
            }
        }
    }

    /** Leaves the key files as an interrupted renewal does: all servers have the previous stage, and only the first has this one. */
    private static void interruptIn(int stage, LaunchedCluster cluster) throws IOException {
        LaunchedServer first = cluster.server(1);
        for (int next = 1; next <= stage; next++) {
            LaunchedServer.Result advanced = first.awa("init", "--renew");
            assertTrue(advanced.out().contains("stage " + next + " of " + STAGES), advanced::toString);
            awaitReload(first);
            if (next < stage) {
                copyKeys(first, cluster.server(2));
                copyKeys(first, cluster.server(3));
            }
        }
    }

    private static void copyKeys(LaunchedServer from, LaunchedServer to) throws IOException {
        Path copy = Files.copy(
                from.directory().resolve(KEYS), to.directory().resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(copy, to.directory().resolve(KEYS), StandardCopyOption.ATOMIC_MOVE);
        awaitReload(to);
    }

    private static void awaitReload(LaunchedServer server) throws IOException {
        String entries = keys(server).stream()
                .map(entry -> entry.alias() + (entry.isKey() ? "" : " \\(certificate only\\)") + " until [\\d-]+")
                .collect(Collectors.joining(", "));
        Pattern reloaded = Pattern.compile(KEYS + " was read again: .* trusted keys: " + entries + "(?![\\d,-])");
        await(server.name() + " uses the file")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> reloaded.matcher(server.log()).find());
    }

    private void renew(LaunchedCluster cluster, LaunchedServer through) throws IOException {
        KeyStatus old = keys(cluster.server(3)).get(0);

        LaunchedServer.Result result = through.awa("keys", "renew");

        assertEquals(0, result.code(), result::toString);
        int after = acknowledged.size();
        List<KeyStatus> renewed = keys(through);
        assertEquals(1, renewed.size(), renewed::toString);
        assertTrue(renewed.get(0).begins().isAfter(old.begins()), renewed::toString);
        for (LaunchedServer server : cluster.servers()) {
            assertEquals(renewed, keys(server), server.name());
        }
        await("writes continue").atMost(LaunchedServer.LONGEST).until(() -> acknowledged.size() > after + 5);
    }

    private static List<KeyStatus> keys(LaunchedServer server) throws IOException {
        return KeyStatus.read(
                server.directory().resolve(KEYS),
                Files.readString(server.directory().resolve("cluster.password")).strip());
    }
}
