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
        try (Boxes cluster = Boxes.of(home, 3)) {
            cluster.awaitAllOnline();
            Box survivor = cluster.box(1);
            assertEquals(
                    0, survivor.awa("node", "add", "before", "127.1.0.1", "80").code());

            Box.Result running = survivor.awa("recover", "--force");
            assertEquals(75, running.code(), running::toString);
            cluster.box(1).kill9();
            Box.Result alive = survivor.awa("recover", "--force");
            assertEquals(1, alive.code(), alive::toString);
            assertTrue(alive.err().contains("the quorum is not lost: db-2, db-3"), alive::toString);
            cluster.box(2).kill9();
            cluster.box(3).kill9();

            Map<String, String> untouched = log(survivor);
            Box.Result explained = survivor.awa("recover");
            assertEquals(1, explained.code(), explained::toString);
            assertTrue(explained.err().contains("nothing was changed: this requires --force"), explained::toString);
            assertFalse(Files.exists(survivor.data().resolve("log.2")));
            Box.Result recovered = survivor.awa("recover", "--force");
            assertEquals(0, recovered.code(), recovered::toString);
            assertEquals(untouched, log(survivor), "recovery does not change the previous log");

            survivor.start().awaitServing();
            await("writes are accepted")
                    .atMost(Box.LONGEST)
                    .until(() -> survivor.awa("node", "add", "after", "127.1.0.1", "81")
                                    .code()
                            == 0);
            assertEquals(2, survivor.status().getInt("epoch"));
            assertTrue(
                    survivor.awa("events").out().contains("epoch 2 begins: db-1 continues without the former quorum"));
            Map<String, String> former = log(cluster.box(2));
            cluster.box(2).start();
            cluster.box(3).start();

            for (int number = 2; number <= 3; number++) {
                Box returned = cluster.box(number);
                await(returned.name() + " has copied all data")
                        .atMost(Box.LONGEST)
                        .pollInterval(Duration.ofMillis(300))
                        .until(() -> returned.awa("node", "show", "after").code() == 0);
                assertEquals(2, returned.status().getInt("epoch"));
                assertTrue(Files.isDirectory(returned.data().resolve("log.2")));
            }
            cluster.awaitAllOnline();
            assertEquals(former, log(cluster.box(2)), "its previous log is unchanged");
            for (Box box : cluster.boxes()) {
                assertEquals(0, box.stop());
            }
            cluster.box(1).start();
            cluster.box(2).start().awaitServing();
            await("two servers form a quorum after all were stopped")
                    .atMost(Box.LONGEST)
                    .until(() -> cluster.box(2).awa("kv", "set", "k", "v").code() == 0);
            assertEquals(0, cluster.box(2).awa("node", "show", "after").code(), "the server starts from its new log");
        }
    }

    /** The files of the first epoch's log, each with its size and a hash of its content. */
    private static Map<String, String> log(Box box) throws IOException {
        Map<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.list(box.data().resolve("log"))) {
            for (Path file : files.toList()) {
                byte[] bytes = Files.readAllBytes(file);
                hashes.put(file.getFileName().toString(), bytes.length + " " + Arrays.hashCode(bytes));
            }
        }
        return hashes;
    }
}
