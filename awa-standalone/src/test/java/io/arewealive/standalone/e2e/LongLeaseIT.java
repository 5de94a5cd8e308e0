package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with default settings that is held back again and again, as by a CPU limit. */
class LongLeaseIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration PAUSE = Duration.ofMillis(400);

    @Test
    void serverLengthensItsHeldLeaseUntilAnOperatorFixesIt(@TempDir Path home) {
        try (var cluster = LaunchedCluster.of(home, 1)) {
            LaunchedServer server = cluster.server(1);

            await().atMost(TIMEOUT).pollInterval(PAUSE).until(() -> {
                server.signal("STOP");
                await().pollDelay(PAUSE).until(server::isRunning);
                server.signal("CONT");
                return server.log().contains("lease extended to 10s");
            });

            awaitLease(server, "10 s");
            LaunchedServer.Result status = server.awa("status");
            assertTrue(status.out().contains("lease extended to 10s after repeated CPU starvation"), status::toString);

            assertEquals(0, server.awa("config", "set", "awa.lease", "2s").code());
            awaitLease(server, "2 s");
            assertEquals(false, server.status().toString().contains("long-lease"));
        }
    }

    private static void awaitLease(LaunchedServer server, String time) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            LaunchedServer.Result leases = server.awa("kv", "lease", "list");
            assertTrue(leases.out().contains(" " + time + " "), leases::toString);
        });
    }
}
