package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.kv.KvValue;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of the leader fills up and later has free space again. The cluster recovers without a restart, and no data are lost. */
@Tag("long")
class FullDiskIT {

    /** Nearly the capacity of the first file of the log. A few more writes fill it. */
    private static final int BALLAST_BYTES = 200_000;

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(60);
    private static final String ROW = "spare";
    /** A long name fills the log faster. */
    private static final String LONG_NAME = "x".repeat(60) + ("." + "y".repeat(60)).repeat(3);

    private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");

    @TempDir
    private Path home;

    private LaunchedCluster cluster;
    private int port = 1;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /**
     * Simulates a full disk by a limit on the size of files, which needs no privileges. The limit takes effect when the log allocates its
     * next file.
     */
    @Test
    void leaderResignsOnFullDiskAndRecoversByItself() throws Exception {
        assumeTrue(Files.isExecutable(PRLIMIT), "prlimit is not installed");
        cluster = LaunchedCluster.of(home, 3, Agent::prepare);
        LaunchedServer full = leader();

        assertRecovers(full, () -> limitFiles(full, 300_000), () -> limitFiles(full, 1L << 40));
    }

    @Test
    void refusesStartOnFullDiskAndSucceedsWithFreeSpace() throws Exception {
        assumeTrue(Files.isExecutable(PRLIMIT), "prlimit is not installed");
        cluster = LaunchedCluster.withDatabases(home, 1);
        LaunchedServer node = cluster.server(1);
        node.kill9();

        node.startBy(List.of(PRLIMIT.toString(), "--fsize=100000"));
        assertEquals(73, node.awaitEnd(LaunchedServer.LONGEST), node::log);
        assertTrue(node.log().contains(node.data().toString()) && node.log().contains("space"), node::log);
        assertEquals(
                1, node.log().lines().filter(line -> line.startsWith("awa:")).count(), node::log);

        node.start().awaitServing();
        cluster.awaitAllOnline();
    }

    /** The same on a file system that is really full. Mounting one requires root. */
    @Test
    @Tag("long")
    void recoversFromFullFileSystem() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root may mount");
        Path small = Files.createDirectory(home.resolve("small"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=6m", "none", small.toString()) == 0, "may not mount");
        try {
            cluster = LaunchedCluster.of(home, 3, Agent::prepare);
            LaunchedServer full = leader();
            full.stop();
            run("cp", "-a", full.data() + "/.", small.toString());
            run("mount", "--bind", small.toString(), full.data().toString());
            full.start().awaitServing();
            cluster.awaitAllOnline();
            Path ballast = full.data().resolve("ballast");

            assertRecovers(full, () -> fill(ballast), () -> Files.delete(ballast));
        } finally {
            cluster.close();
            run("umount", "-l", home.resolve("db-1").resolve("data").toString());
            run("umount", "-l", small.toString());
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    private void assertRecovers(LaunchedServer full, Action fillDisk, Action freeDisk) throws Exception {
        LaunchedServer other = cluster.servers().stream()
                .filter(node -> node != full)
                .findFirst()
                .orElseThrow();
        long pid = full.pid();
        fillDisk.run();
        writeUntil(other, () -> problem(full, full.name(), "is waiting for its disk"));

        JsonObject own = full.status();
        assertTrue(problemText(own).contains("free space on the disk of the data directory"), own::toString);
        assertTrue(!own.getBoolean("synced"), own::toString);
        LaunchedServer.Result shown = full.awa("status");
        assertEquals(2, shown.code(), shown::toString);
        Map<String, String> agent = Agent.of(full).walk(".1");
        assertEquals("3", agent.get(".1.1.17.0"), "critical");
        assertTrue(
                Agent.text(agent, ".1.1.18.0").contains("is waiting for its disk"),
                () -> Agent.text(agent, ".1.1.18.0"));
        assertEquals(
                own.getJsonArray("nodes").size(),
                agent.keySet().stream()
                        .filter(oid -> oid.startsWith(".1.2.1.5."))
                        .count());
        await("the other servers report the problem")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> problem(other, full.name(), "cannot write its log"));
        await("another server is the leader")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> !other.status().getString("leader", "").equals(full.name()));
        await("the other servers continue without it")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> {
                    for (int i = 0; i < 20; i++) {
                        writeRow(other);
                    }
                    return other.status().getInt("version") > full.status().getInt("version");
                });

        freeDisk.run();
        await("the problem is resolved")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> !problem(full, full.name(), "is waiting for its disk"));
        cluster.awaitAllOnline();
        await("equal node tables")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> Picture.of(full).equals(Picture.of(other)));
        Picture.of(full).assertConsistent(full.name());
        assertEquals(pid, full.pid());
        writeRow(full);
        assertEquals(1, full.awa("status").code(), "the only problem is the row that no server uses");
    }

    private LaunchedServer leader() {
        String name = cluster.server(1).status().getString("leader");
        return cluster.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Writes rows of the node table, because its version shows which server is behind. */
    private void writeUntil(LaunchedServer node, Callable<Boolean> condition) {
        writeRow(node);
        try (Server server = node.connect()) {
            server.keyValue().set("ballast", KvValue.of(new byte[BALLAST_BYTES]));
        }
        await("the disk is full").atMost(LaunchedServer.LONGEST).until(() -> {
            try (Server server = node.connect()) {
                NodeId row = server.nodes().find(ROW).orElseThrow().id();
                for (int i = 0; i < 20; i++) {
                    server.nodes()
                            .update(
                                    server.nodes().newCommandId(),
                                    row,
                                    NodeEdit.none().withHost(LONG_NAME).withPort(++port),
                                    ATTEMPT_TIMEOUT);
                }
                return condition.call();
            }
        });
    }

    private void writeRow(LaunchedServer node) {
        try (Server server = node.connect()) {
            Optional<Node> row = server.nodes().find(ROW);
            Outcome outcome = row.isEmpty()
                    ? server.nodes().add(server.nodes().newCommandId(), ROW, "127.1.0.9", port, ATTEMPT_TIMEOUT)
                    : server.nodes()
                            .update(
                                    server.nodes().newCommandId(),
                                    row.get().id(),
                                    NodeEdit.none().withPort(++port),
                                    ATTEMPT_TIMEOUT);
            assertInstanceOf(Outcome.Done.class, outcome);
        }
    }

    private static boolean problem(LaunchedServer viewer, String subject, String text) {
        try (Server server = viewer.connect()) {
            return server.refreshStatus(Duration.ofMillis(200)).problems().stream()
                    .anyMatch(problem -> problem.subject().equals(subject)
                            && problem.message().contains(text));
        }
    }

    private static String problemText(JsonObject status) {
        return status.getJsonArray("problems").toString();
    }

    private static void limitFiles(LaunchedServer node, long bytes) throws IOException, InterruptedException {
        assertEquals(0, run(PRLIMIT.toString(), "--pid", Long.toString(node.pid()), "--fsize=" + bytes + ":"));
    }

    private static void fill(Path ballast) throws IOException {
        try (var out = Files.newOutputStream(ballast)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException full) {
            assertTrue(full.getMessage().contains("No space left"), full::toString);
        }
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
