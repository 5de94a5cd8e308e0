package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.Server;
import io.arewealive.testkit.Ports;
import jakarta.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server returns to a cluster whose other members are down, have moved or do not respond. */
class ReturnIT {

    @TempDir
    private Path home;

    private LaunchedCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("A6")
    @Tag("A14")
    @Tag("long")
    void showsUnsyncedTableUntilAnotherServerReturns() throws Exception {
        cluster = LaunchedCluster.of(home, 3);
        assertEquals(
                0,
                cluster.server(2)
                        .awa("node", "add", "spare", "127.1.0.9", "7800")
                        .code());
        awaitSameVersion(4);
        cluster.servers().forEach(LaunchedServer::kill9);

        LaunchedServer single = cluster.server(3).start().awaitServing();
        JsonObject status = single.status();
        assertFalse(status.getBoolean("synced"), status::toString);
        assertFalse(status.getBoolean("quorum"), status::toString);
        assertEquals(4, status.getInt("version"), status::toString);
        assertEquals(4, status.getJsonArray("nodes").size(), status::toString);
        LaunchedServer.Result shown = single.awa("status");
        assertEquals(2, shown.code(), shown::toString);
        assertTrue(shown.out().contains("NOT SYNCED"), shown::toString);
        try (Server server = single.connect()) {
            assertFalse(server.refreshStatus(Duration.ofMillis(200)).synced());
        }
        LaunchedServer.Result edit = single.awa("node", "delete", "spare");
        assertEquals(106, edit.code(), edit::toString);

        cluster.server(1).moveTo(Ports.free());
        cluster.server(1).start().awaitServing();
        await("synced again")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> single.status().getBoolean("synced"));
        await("the moved row")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> rowsOf("db-1", single).equals(cluster.server(1).address() + " "));
        assertEquals(4, single.status().getJsonArray("nodes").size());
    }

    @Test
    @Tag("A5")
    @Tag("long")
    void findsOnlyLiveServerOfFive() throws Exception {
        cluster = LaunchedCluster.of(home, 2);
        LaunchedServer alive = cluster.server(1);
        LaunchedServer returning = cluster.server(2);
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int[] ports = {Ports.free(), Ports.free(), silent.getLocalPort(), mute.getLocalPort()};
            for (int port : ports) {
                LaunchedServer.Result added =
                        alive.awa("node", "add", "dead-" + port, "127.0.0.1", Integer.toString(port));
                assertEquals(0, added.code(), added::toString);
            }
            awaitSameVersion(6);

            for (int time = 0; time < 2; time++) {
                returning.kill9();
                Instant started = Instant.now();
                returning.start().awaitServing();
                await("synced")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> returning.status().getBoolean("synced"));
                Duration taken = Duration.between(started, Instant.now());
                assertTrue(taken.toSeconds() < 60, taken::toString);
                assertEquals(Picture.of(alive), Picture.of(returning));
            }
        }
    }

    private void awaitSameVersion(long version) {
        cluster.servers()
                .forEach(host -> await(host.name() + " at " + version)
                        .atMost(LaunchedServer.LONGEST)
                        .ignoreExceptions()
                        .during(Duration.ofSeconds(1))
                        .until(() -> {
                            try (Server server = host.connect()) {
                                return server.nodes().version() == version;
                            }
                        }));
    }

    private static String rowsOf(String name, LaunchedServer viewer) {
        var rows = new StringBuilder();
        viewer.status().getJsonArray("nodes").getValuesAs(JsonObject.class).stream()
                .filter(node -> node.getString("name").equals(name))
                .forEach(node -> rows.append(node.getString("host"))
                        .append(':')
                        .append(node.getInt("port"))
                        .append(' '));
        return rows.toString();
    }
}
