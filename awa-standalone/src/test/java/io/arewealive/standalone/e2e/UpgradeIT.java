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
        try (Boxes cluster = Boxes.of(home, 3);
                var journal = new Journal(home.resolve("acknowledged"))) {
            var writer = Writer.withPauses(cluster.boxes(), journal);
            var thread = new Thread(writer, "writer");
            thread.setDaemon(true);
            thread.start();
            try {
                Box first = cluster.box(1);
                restart(cluster, first, true);
                assertRefused(first, "db-2");
                restart(cluster, first, false);
                assertEquals(0, first.awa("log", "noop").code(), "after the downgrade, all servers accept the command");

                for (Box box : cluster.boxes()) {
                    restart(cluster, box, true);
                }
                await("the new command is accepted")
                        .atMost(Box.LONGEST)
                        .until(() -> first.awa("log", "noop").code() == 0);

                first.stop();
                first.start().awaitServing();
                await("the older version rejects the newer data")
                        .atMost(Box.LONGEST)
                        .until(() -> hasProblem(first, "was written by a newer version of AWA"));
                restart(cluster, first, true);

                long before = writer.acknowledged();
                await("writes continue").atMost(Box.LONGEST).until(() -> writer.acknowledged() > before + 2);
            } finally {
                writer.stop();
                thread.join(Box.LONGEST.toMillis());
            }
            ReplaceIT.assertHasAcknowledgedWrites(cluster.boxes(), writer);
        }
    }

    /**
     * Restarts a server with the current or the next version. The next one runs without a class archive: creating that takes longer than
     * these few starts save.
     */
    private void restart(Boxes cluster, Box box, boolean upgraded) throws IOException, InterruptedException {
        assertEquals(0, box.stop(), box::log);
        box.startBy(
                upgraded
                        ? List.of("/bin/sh", "-c", "shift; exec env AWA_CDS=off " + next + " \"$@\"", "sh")
                        : List.of());
        cluster.awaitAllOnline();
    }

    private static void assertRefused(Box box, String old) {
        Box.Result refused = box.awa("log", "noop");
        assertEquals(1, refused.code(), refused::toString);
        assertTrue(refused.err().contains(" runs an older version of AWA"), refused::toString);
        assertTrue(refused.err().contains(old), refused::toString);
    }

    private static boolean hasProblem(Box box, String text) {
        return box.status().getJsonArray("problems").getValuesAs(JsonObject.class).stream()
                .anyMatch(problem -> problem.getString("message").contains(text));
    }
}
