package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.files.Directories;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.jmx.Server;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three servers finds its files damaged. It reports the file, exits and changes nothing, and the other servers do not notice its
 * attempts to start.
 */
@Tag("long")
class DamagedIT {

    @TempDir
    private Path home;

    private interface Damage {
        void apply(Path data) throws IOException;
    }

    @Test
    void reportsDamagedFilesAndIsReplacedAsDocumented() throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.withDatabases(home, 3)) {
            LaunchedServer damaged = cluster.server(3);
            try (Server server = damaged.connect()) {
                for (int i = 0; i < 5; i++) {
                    assertInstanceOf(Outcome.Done.class, server.nodes().add("row-" + i, "127.1.0.1", 80));
                }
            }
            damaged.kill9();
            List<LaunchedServer> others = cluster.servers().subList(0, 2);
            others.forEach(host -> await("the killed server is reported offline")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> stateOf(damaged, host) == NodeState.OFFLINE));
            Path whole = home.resolve("whole");
            copy(damaged.data(), whole);
            List<List<Event>> before = others.stream().map(DamagedIT::events).toList();

            assertRefused(damaged, "identity", data -> flip(data.resolve("identity"), 80));
            assertRefused(damaged, "identity", data -> cut(data.resolve("identity"), 100));
            assertRefused(damaged, "identity", data -> Files.delete(data.resolve("identity")));
            assertRefused(damaged, "log/segment-", data -> flip(segment(data), 100));
            assertRefused(damaged, "log/segment-", data -> flip(segment(data), 1_600));
            assertRefused(damaged, "log/segment-", data -> cut(segment(data), 4_096));
            assertRefused(damaged, "log", data -> Files.delete(segment(data)));
            assertRefused(damaged, "log/snapshot-", data -> flip(snapshot(data), 100));
            assertRefused(damaged, "log/snapshot-", data -> cut(snapshot(data), 100));

            assertEquals(
                    before,
                    others.stream().map(DamagedIT::events).toList(),
                    "the other servers did not notice the failed starts");
            replace(cluster, damaged);
        }
    }

    /** Applies the damage, lets a server start on it, and restores all files. */
    private void assertRefused(LaunchedServer host, String named, Damage damage) throws IOException {
        damage.apply(host.data());
        boolean withIdentity = named.equals("identity"); // otherwise, the start counter in that file has changed
        Map<String, String> before = contents(host.data(), withIdentity);

        LaunchedServer.Result refused = host.awa("server", "--no-input");

        assertEquals(74, refused.code(), () -> named + ": " + refused);
        assertEquals(1, refused.err().lines().count(), refused::toString);
        assertTrue(refused.err().contains(named), () -> named + ": " + refused);
        assertTrue(refused.err().contains("docs/recovery.md") || refused.err().contains("replace"), refused::toString);
        assertEquals(before, contents(host.data(), withIdentity), () -> named + ": something has changed; " + refused);
        Directories.delete(host.data());
        copy(home.resolve("whole"), host.data());
    }

    private static void replace(LaunchedCluster cluster, LaunchedServer damaged) throws IOException {
        Files.move(damaged.data(), damaged.directory().resolve("damaged"));
        LaunchedServer other = cluster.server(1);
        LaunchedServer.Result deleted = other.awa("node", "delete", damaged.name());
        assertEquals(0, deleted.code(), deleted::toString);
        damaged.start("--join", other.address());
        cluster.awaitAllOnline();
        assertEquals(0, damaged.awa("node", "show", "row-4").code());
    }

    private static NodeState stateOf(LaunchedServer host, LaunchedServer viewer) {
        try (Server server = viewer.connect()) {
            return server.status().nodes().stream()
                    .filter(node -> node.name().equals(host.name()))
                    .findFirst()
                    .orElseThrow()
                    .state();
        }
    }

    /** Returns the events about the damaged server. On a busy machine, the other two may suspect each other. */
    private static List<Event> events(LaunchedServer host) {
        try (Server server = host.connect()) {
            return server.events().since(EventStream.LOCAL, 0, 1_000).stream()
                    .filter(event -> event.subject().equals("db-3"))
                    .toList();
        }
    }

    private static Path segment(Path data) throws IOException {
        return first(data, "segment-");
    }

    private static Path snapshot(Path data) throws IOException {
        return first(data, "snapshot-");
    }

    private static Path first(Path data, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("log"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }

    private static void cut(Path file, int length) throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    }

    /** The size of each file and a hash of its content, except for the lock file, which names its last holder. */
    private static Map<String, String> contents(Path directory, boolean withIdentity) throws IOException {
        Map<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("lock") && (withIdentity || !file.endsWith("identity")))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                hashes.put(directory.relativize(file).toString(), bytes.length + " " + Arrays.hashCode(bytes));
            }
        }
        return hashes;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            files.forEach(file -> {
                try {
                    Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
