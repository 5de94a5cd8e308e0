package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands, pages, MBeans and SNMP tables work after the operations that leave unusual events. {@code EarlierReleaseIT} adds upgrades. */
class ReadersIT {

    @TempDir
    private Path home;

    @Test
    void workAfterRestoreAndRestart() throws Exception {
        Path backup = home.resolve("all.bak");
        try (LaunchedCluster previous = LaunchedCluster.of(home, 1)) {
            done(previous.server(1).awa("maintenance", "on", "db-1", "--for", "2h", "--reason", "new disk"));
            done(previous.server(1).awa("backup", backup.toString()));
        }
        try (LaunchedServer server =
                new LaunchedServer(Files.createDirectory(home.resolve("restored")), "db-1").withoutDatabase()) {
            Readers.prepare(server);
            LaunchedServer.Result restored = done(server.awa("restore", backup.toString()));

            Readers.assertAllWork(server.start().awaitServing());
            assertTrue(restored.out().contains("db-1 stays in maintenance until"), restored::toString);
            assertTrue(server.status().toString().contains("new disk"), server.status()::toString);

            assertEquals(0, server.stop());
            Readers.assertAllWork(server.start().awaitServing());
        }
    }

    @Test
    @Tag("long")
    void workAfterForcedRecoveryAndWithReplacedNode() throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3, Readers::prepare)) {
            cluster.servers().forEach(LaunchedServer::kill9);
            LaunchedServer survivor = cluster.server(1);
            done(survivor.awa("recover", "--force"));
            Readers.assertAllWork(survivor.start().awaitServing());

            LaunchedServer returned = cluster.server(2).start().awaitServing();
            Readers.assertAllWork(returned);
            assertEquals(2, returned.status().getInt("epoch"));

            done(survivor.awa("node", "delete", "db-3", "--force"));
            try (LaunchedServer successor = new LaunchedServer(Files.createDirectory(home.resolve("new")), "db-3")) {
                Readers.prepare(successor);
                Readers.assertAllWork(
                        successor.start("--join", survivor.address()).awaitServing());
                Readers.assertAllWork(survivor);
            }
        }
    }

    private static LaunchedServer.Result done(LaunchedServer.Result result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
