package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three servers are lost. The third one continues alone after a forced recovery, and the lost ones rejoin later. */
class RecoverIT {

    @Test
    @Tag("long")
    void survivorContinuesAloneAndLostServersRejoin(@TempDir Path home) throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3)) {
            cluster.awaitAllOnline();
            LaunchedServer survivor = cluster.server(1);
            assertEquals(
                    0, survivor.awa("node", "add", "before", "127.1.0.1", "80").code());

            LaunchedServer.Result running = survivor.awa("recover", "--force");
            assertEquals(75, running.code(), running::toString);
            cluster.server(1).kill9();
            LaunchedServer.Result alive = survivor.awa("recover", "--force");
            assertEquals(1, alive.code(), alive::toString);
            assertTrue(alive.err().contains("the quorum is not lost: db-2, db-3"), alive::toString);
            cluster.server(2).kill9();
            cluster.server(3).kill9();

            Map<String, String> untouched = log(survivor);
            LaunchedServer.Result explained = survivor.awa("recover");
            assertEquals(1, explained.code(), explained::toString);
            assertTrue(explained.err().contains("nothing was changed: this requires --force"), explained::toString);
            assertFalse(Files.exists(survivor.data().resolve("log.2")));
            LaunchedServer.Result recovered = survivor.awa("recover", "--force");
            assertEquals(0, recovered.code(), recovered::toString);
            assertEquals(untouched, log(survivor), "recovery does not change the previous log");

            survivor.start().awaitServing();
            await("writes are accepted")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> survivor.awa("node", "add", "after", "127.1.0.1", "81")
                                    .code()
                            == 0);
            assertEquals(2, survivor.status().getInt("epoch"));
            assertTrue(
                    survivor.awa("events").out().contains("epoch 2 begins: db-1 continues without the former quorum"));
            Map<String, String> previous = log(cluster.server(2));
            cluster.server(2).start();
            cluster.server(3).start();

            for (int number = 2; number <= 3; number++) {
                LaunchedServer returned = cluster.server(number);
                await(returned.name() + " has copied all data")
                        .atMost(LaunchedServer.LONGEST)
                        .pollInterval(Duration.ofMillis(300))
                        .until(() -> returned.awa("node", "show", "after").code() == 0);
                assertEquals(2, returned.status().getInt("epoch"));
                assertTrue(Files.isDirectory(returned.data().resolve("log.2")));
            }
            cluster.awaitAllOnline();
            assertEquals(previous, log(cluster.server(2)), "its previous log is unchanged");
            for (LaunchedServer server : cluster.servers()) {
                assertEquals(0, server.stop());
            }
            cluster.server(1).start();
            cluster.server(2).start().awaitServing();
            await("two servers form a quorum after all were stopped")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> cluster.server(2).awa("kv", "set", "k", "v").code() == 0);
            assertEquals(
                    0, cluster.server(2).awa("node", "show", "after").code(), "the server starts from its new log");
        }
    }

    /** The files of the first epoch's log, each with its size and a hash of its content. */
    private static Map<String, String> log(LaunchedServer server) throws IOException {
        Map<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.list(server.data().resolve("log"))) {
            for (Path file : files.toList()) {
                byte[] bytes = Files.readAllBytes(file);
                hashes.put(file.getFileName().toString(), bytes.length + " " + Arrays.hashCode(bytes));
            }
        }
        return hashes;
    }
}
