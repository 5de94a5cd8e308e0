package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageMoveIT {

    @Test
    void moveContinuesAfterItsWaitHasExpired(@TempDir Path home) throws Exception {
        var disk = new MarkerPackage(home, "disk");
        try (var servers =
                LaunchedCluster.of(home, 2, server -> MarkerPackage.configure(server, home, "awa.lease=1m"))) {
            LaunchedServer first = servers.server(1);
            assertEquals(
                    0,
                    first.awa("package", "init", disk.write("stop_timeout=90")).code());
            disk.awaitState(first, "running on .*");
            String target = disk.has("on.db-1") ? "db-2" : "db-1";
            disk.set("next-stop-waits");

            LaunchedServer.Result moved = first.awa("package", "move", "disk", target, "--once", "--wait", "1s");

            assertEquals(124, moved.code(), moved::toString);
            await().atMost(LaunchedServer.LONGEST).until(() -> disk.has("stop-waits"));
            disk.clear("stop-waits");
            disk.awaitState(first, "running on " + target);
        }
    }
}
