package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.jmx.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Servers db-1, db-2, … that form one cluster. */
record LaunchedCluster(List<LaunchedServer> servers) implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Starts the first server and lets the others join through it. They have no database. */
    static LaunchedCluster of(Path home, int size) {
        return of(home, size, LaunchedServer::withoutDatabase);
    }

    /** Like {@link #of(Path, int)}, but each server has a database. */
    static LaunchedCluster withDatabases(Path home, int size) {
        return of(home, size, node -> {});
    }

    /** Like {@link #withDatabases}, but calls {@code prepare} for each server before its start. */
    static LaunchedCluster of(Path home, int size, Consumer<LaunchedServer> prepare) {
        LaunchedCluster cluster = servers(home, size);
        cluster.servers.forEach(prepare);
        return cluster.startAll();
    }

    /** Like {@link #of(Path, int, Consumer)}, but runs each server in its own process group. */
    static LaunchedCluster ofGroups(Path home, int size, Consumer<LaunchedServer> prepare) {
        LaunchedCluster cluster = servers(home, size);
        cluster.servers.forEach(prepare);
        return cluster.startAll(LaunchedServer::startAsGroup);
    }

    /** Like {@link #of(Path, int)}, but with cluster keys from {@code awa init}. */
    static LaunchedCluster withKeys(Path home, int size) throws IOException {
        return withKeys(home, size, number -> "");
    }

    /** @param settings returns further lines of settings for the server with a number */
    static LaunchedCluster withKeys(Path home, int size, IntFunction<String> settings) throws IOException {
        LaunchedCluster cluster = servers(home, size);
        LaunchedServer first = cluster.server(1);
        for (LaunchedServer node : cluster.servers) {
            node.withoutDatabase();
            LaunchedServer.Result made = node == first
                    ? node.awa("init", "--cluster", "awa", "--name", node.name(), "--host", "127.0.0.1")
                    : node.awa("init", "--from", first.directory().toString(), "--name", node.name());
            assertEquals(0, made.code(), made::toString);
            Files.writeString(
                    node.directory().resolve("node.properties"),
                    "awa.node.name=" + node.name() + "\nawa.node.host=127.0.0.1\n"
                            + settings.apply(cluster.servers.indexOf(node) + 1));
        }
        return cluster.startAll();
    }

    private static LaunchedCluster servers(Path home, int size) {
        return new LaunchedCluster(IntStream.rangeClosed(1, size)
                .mapToObj(number -> new LaunchedServer(home, "db-" + number))
                .toList());
    }

    private LaunchedCluster startAll() {
        return startAll(LaunchedServer::start);
    }

    private LaunchedCluster startAll(BiFunction<LaunchedServer, String[], LaunchedServer> start) {
        try {
            LaunchedServer first =
                    start.apply(server(1), new String[] {"--first"}).awaitServing();
            for (LaunchedServer other : servers.subList(1, servers.size())) {
                var unused = start.apply(other, new String[] {"--join", first.address()});
            }
            awaitAllOnline();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    LaunchedServer server(int number) {
        return servers.get(number - 1);
    }

    /**
     * Waits until each server reports all servers online and has the expected voters: from then on, a cluster of three or more tolerates
     * the loss of one server.
     */
    void awaitAllOnline() {
        servers.forEach(LaunchedServer::awaitServing);
        servers.forEach(node -> await(node.name() + " sees all online")
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(POLL)
                .ignoreExceptions()
                .until(() -> {
                    try (Server server = node.connect()) {
                        var status = server.refreshStatus(Duration.ofSeconds(1));
                        boolean hasVoters =
                                status.voters().size() == Math.min(3, servers.size()) || servers.size() == 2;
                        return hasVoters
                                && status.summary().online() == servers.size()
                                && status.synced()
                                && status.quorum();
                    }
                }));
    }

    /** Restarts all servers that have ended, so that each test begins with a complete cluster. */
    void restore() {
        servers.stream().filter(node -> !node.isRunning()).forEach(LaunchedServer::start);
        awaitAllOnline();
    }

    @Override
    public void close() {
        servers.forEach(LaunchedServer::close);
    }
}
