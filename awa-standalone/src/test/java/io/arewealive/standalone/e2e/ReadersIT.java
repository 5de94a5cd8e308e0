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
        try (Boxes former = Boxes.of(home, 1)) {
            done(former.box(1).awa("maintenance", "on", "db-1", "--for", "2h", "--reason", "new disk"));
            done(former.box(1).awa("backup", backup.toString()));
        }
        try (Box box = new Box(Files.createDirectory(home.resolve("restored")), "db-1").withoutDatabase()) {
            Readers.prepare(box);
            Box.Result restored = done(box.awa("restore", backup.toString()));

            Readers.assertAllWork(box.start().awaitServing());
            assertTrue(restored.out().contains("db-1 stays in maintenance until"), restored::toString);
            assertTrue(box.status().toString().contains("new disk"), box.status()::toString);

            assertEquals(0, box.stop());
            Readers.assertAllWork(box.start().awaitServing());
        }
    }

    @Test
    @Tag("long")
    void workAfterForcedRecoveryAndWithReplacedNode() throws Exception {
        try (Boxes cluster = Boxes.of(home, 3, Readers::prepare)) {
            cluster.boxes().forEach(Box::kill9);
            Box survivor = cluster.box(1);
            done(survivor.awa("recover", "--force"));
            Readers.assertAllWork(survivor.start().awaitServing());

            Box returned = cluster.box(2).start().awaitServing();
            Readers.assertAllWork(returned);
            assertEquals(2, returned.status().getInt("epoch"));

            done(survivor.awa("node", "delete", "db-3", "--force"));
            try (Box successor = new Box(Files.createDirectory(home.resolve("new")), "db-3")) {
                Readers.prepare(successor);
                Readers.assertAllWork(
                        successor.start("--join", survivor.address()).awaitServing());
                Readers.assertAllWork(survivor);
            }
        }
    }

    private static Box.Result done(Box.Result result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
