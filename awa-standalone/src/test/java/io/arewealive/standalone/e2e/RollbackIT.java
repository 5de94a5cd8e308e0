package io.arewealive.standalone.e2e;

import static io.arewealive.standalone.e2e.RollbackWorkload.eventually;
import static io.arewealive.standalone.e2e.RollbackWorkload.run;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Rolls a fully upgraded cluster back to the previous release, first node by node and then all at once. */
@Timeout(900)
class RollbackIT {

    private static final Path CURRENT = Path.of("target/awa").toAbsolutePath();

    private static Path previous;

    @TempDir
    private Path home;

    private final List<LaunchedServer> nodes = new ArrayList<>();

    /** Starts a node from a distribution, without waiting for it. */
    private interface Starter {
        void start(LaunchedServer node, Path distribution) throws Exception;
    }

    @BeforeAll
    static void buildPreviousRelease() throws Exception {
        previous = EarlierRelease.previous().launcher().getParent().getParent();
    }

    @AfterEach
    void killNodes() {
        nodes.forEach(LaunchedServer::close);
    }

    /** Jobs and locks need Java code, so an application joins the servers. */
    @Test
    void serversKeepTheirData() throws Throwable {
        addNodes("db-1", "db-2", "db-3", "web-1");
        LaunchedServer first = nodes.get(0);
        Starter starter = (node, distribution) -> {
            if (node.name().equals("web-1")) {
                startApplication(node, distribution, first.address());
            } else {
                node.startCommand(List.of(
                        distribution + "/bin/awa",
                        "server",
                        node.equals(first) ? "--first" : "--join=" + first.address()));
            }
        };

        upgradeAndRollBack(starter, () -> nodes.forEach(node -> run(node, "log", "snapshot")), () -> {});
    }

    /** Like a new container, each instance starts without local data. After a full stop, only PostgreSQL has the state. */
    @Test
    void applicationKeepsItsDataInPostgres() throws Throwable {
        rollBackApplication(false, false);
    }

    @Test
    @Tag("long")
    void applicationSurvivesADatabaseOutageWhileTheVersionsAreMixed() throws Throwable {
        rollBackApplication(false, true);
    }

    @Test
    @Tag("long")
    void applicationKeepsItsDataDirectories() throws Throwable {
        rollBackApplication(true, false);

        nodes.forEach(node -> assertTrue(Files.exists(node.data().resolve("lineage"))));
    }

    private void rollBackApplication(boolean keepsDirectories, boolean hasOutage) throws Throwable {
        addNodes("web-1", "web-2");
        try (Postgres database = Postgres.start().orElseGet(() -> abort("PostgreSQL is not installed"))) {
            Starter starter = (node, distribution) -> {
                if (!keepsDirectories && Files.exists(node.data())) {
                    Files.move(node.data(), node.directory().resolve("discarded-" + UUID.randomUUID()));
                }
                startApplication(node, distribution, database.url());
            };

            upgradeAndRollBack(
                    starter, () -> fillLogUntilSnapshot(database), hasOutage ? () -> interrupt(database) : () -> {});
        }
    }

    private void interrupt(Postgres database) throws Exception {
        database.kill();
        nodes.forEach(node ->
                eventually(() -> assertTrue(node.awa("status").out().contains("awa_discovery cannot be used"))));
        database.startServer();
        nodes.forEach(node -> eventually(() -> run(node, "log", "noop")));
    }

    private void upgradeAndRollBack(Starter starter, Executable snapshot, Executable midway) throws Throwable {
        LaunchedServer first = nodes.get(0);
        try (var workload = new RollbackWorkload(home)) {
            for (LaunchedServer node : nodes) {
                workload.configure(node);
            }
            start(nodes, starter, previous);
            workload.assertProgress(first);

            for (boolean isRolling : List.of(true, false)) {
                replaceAll(starter, CURRENT, isRolling, midway);
                if (isRolling) {
                    workload.create(first);
                }
                snapshot.execute();
                workload.assertProgress(first); // leaves log entries after the snapshot

                replaceAll(starter, previous, isRolling, midway);

                nodes.forEach(workload::assertIntact);
                nodes.forEach(node -> assertFalse(node.log().contains("unknown message number"), node::log));
                workload.assertProgress(first);
            }
            workload.finish(first);
        }
    }

    private void replaceAll(Starter starter, Path distribution, boolean isRolling, Executable midway) throws Throwable {
        List<List<LaunchedServer>> batches =
                isRolling ? nodes.stream().map(List::of).toList() : List.of(nodes);
        for (List<LaunchedServer> batch : batches) {
            for (int i = batch.size() - 1; i >= 0; i--) {
                batch.get(i).stop();
            }
            start(batch, starter, distribution);
            if (isRolling && batch.contains(nodes.get(0))) {
                midway.execute();
            }
        }
    }

    private void start(List<LaunchedServer> batch, Starter starter, Path distribution) throws Exception {
        for (LaunchedServer node : batch) {
            starter.start(node, distribution);
        }
        for (LaunchedServer node : nodes) {
            eventually(() -> {
                // While the directory is missing, a command without this option would find another node.
                run(node, "log", "noop", "--data", node.data().toString());
                LaunchedServer.Result status = node.awa("status");
                assertTrue(status.out().contains(nodes.size() + " of " + nodes.size() + " online"), status::toString);
            });
        }
    }

    private void addNodes(String... names) {
        for (String name : names) {
            nodes.add(new LaunchedServer(home, name));
        }
    }

    private static void startApplication(LaunchedServer node, Path distribution, String peers) throws Exception {
        String classPath = String.join(
                ":",
                distribution + "/lib/*",
                locationOf(PGSimpleDataSource.class),
                locationOf(RollbackApplication.class));
        node.startCommand(LoopbackOnly.confine(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                RollbackApplication.class.getName(),
                node.name(),
                Integer.toString(node.port()),
                peers)));
    }

    private static String locationOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** No command requests a snapshot in the database. The leader writes one when the log there has grown enough. */
    private void fillLogUntilSnapshot(Postgres database) throws SQLException {
        long before = snapshotIndex(database);
        eventually(() -> {
            for (int i = 0; i < 10; i++) {
                run(
                        nodes.get(0),
                        "kv",
                        "set",
                        "filler",
                        UUID.randomUUID().toString().repeat(1_500));
            }
            assertTrue(snapshotIndex(database) > before, "the database has no new snapshot");
        });
    }

    private static long snapshotIndex(Postgres database) throws SQLException {
        try (var connection = DriverManager.getConnection(database.url(), "awa", "");
                var statement = connection.createStatement();
                var head =
                        statement.executeQuery("SELECT revision, content FROM awa_discovery WHERE entry_key = 'log'")) {
            assertTrue(head.next());
            return LogCodec.headOf(new DiscoveryRow(LogCodec.HEAD, head.getLong(1), head.getString(2)))
                    .log()
                    .snapshot()
                    .index();
        }
    }
}
