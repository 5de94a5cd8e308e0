package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose address changes, as docs/recovery.md describes it. */
@Tag("A2")
class RenumberingIT {

    /** No machine has this address (RFC 5737). The server cannot listen there, so it contacts no one. */
    private static final String LOST = "192.0.2.1";

    @TempDir
    private Path home;

    @Test
    void errorNamesBothSettingsAndTheNodeTableFollowsThem() throws IOException, InterruptedException {
        try (LaunchedServer server = new LaunchedServer(home, "db-1").withoutDatabase()) {
            Files.delete(server.directory().resolve("cluster_info.json"));
            startAt(server, "127.0.0.1", "--first").awaitServing().stop();

            assertNotEquals(0, startAt(server, LOST).awaitEnd(LaunchedServer.LONGEST));
            assertTrue(server.log().contains("awa.bind"), server::log);
            assertTrue(server.log().contains("awa.node.host (now " + LOST + ")"), server::log);

            startAt(server, "127.0.0.2").awaitServing();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> server.awa("node", "list").out().contains("127.0.0.2"));
        }
    }

    private static LaunchedServer startAt(LaunchedServer server, String address, String... options) {
        return server.startBy(
                List.of(
                        "env",
                        "AWA_NODE_NAME=" + server.name(),
                        "AWA_NODE_PORT=" + server.port(),
                        "AWA_SECURITY_INSECURE=true",
                        "AWA_BIND=" + address,
                        "AWA_NODE_HOST=" + address),
                options);
    }
}
