package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three servers to the next version one by one while a client writes, and downgrades one of them. */
@Tag("long")
class UpgradeIT {

    @TempDir
    private Path home;

    private Path next;

    @Test
    void mixedVersionsUseOnlyCommonFeatures() throws Exception {
        next = NextVersion.in(home);
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3);
                var journal = new Journal(home.resolve("acknowledged"))) {
            var writer = Writer.withPauses(cluster.servers(), journal);
            var thread = new Thread(writer, "writer");
            thread.setDaemon(true);
            thread.start();
            try {
                LaunchedServer first = cluster.server(1);
                restart(cluster, first, true);
                assertRefused(first, "db-2");
                restart(cluster, first, false);
                assertEquals(0, first.awa("log", "noop").code(), "after the downgrade, all servers accept the command");

                for (LaunchedServer server : cluster.servers()) {
                    restart(cluster, server, true);
                }
                await("the new command is accepted")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> first.awa("log", "noop").code() == 0);

                first.stop();
                first.start().awaitServing();
                await("the older version rejects the newer data")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> hasProblem(first, "was written by a newer version of AWA"));
                restart(cluster, first, true);

                long before = writer.acknowledged();
                await("writes continue").atMost(LaunchedServer.LONGEST).until(() -> writer.acknowledged() > before + 2);
            } finally {
                writer.stop();
                thread.join(LaunchedServer.LONGEST.toMillis());
            }
            ReplaceIT.assertHasAcknowledgedWrites(cluster.servers(), writer);
        }
    }

    /**
     * Restarts a server with the current or the next version. The next one runs without a class archive: creating that takes longer than
     * these few starts save.
     */
    private void restart(LaunchedCluster cluster, LaunchedServer server, boolean upgraded)
            throws IOException, InterruptedException {
        assertEquals(0, server.stop(), server::log);
        server.startBy(
                upgraded
                        ? List.of("/bin/sh", "-c", "shift; exec env AWA_CDS=off " + next + " \"$@\"", "sh")
                        : List.of());
        cluster.awaitAllOnline();
    }

    private static void assertRefused(LaunchedServer server, String old) {
        LaunchedServer.Result refused = server.awa("log", "noop");
        assertEquals(1, refused.code(), refused::toString);
        assertTrue(refused.err().contains(" runs an older version of AWA"), refused::toString);
        assertTrue(refused.err().contains(old), refused::toString);
    }

    private static boolean hasProblem(LaunchedServer server, String text) {
        return server.status().getJsonArray("problems").getValuesAs(JsonObject.class).stream()
                .anyMatch(problem -> problem.getString("message").contains(text));
    }
}
