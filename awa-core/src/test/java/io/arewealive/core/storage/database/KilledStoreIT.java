package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is killed during a write leaves complete transactions, among them all that it has acknowledged. */
class KilledStoreIT {

    @TempDir
    Path data;

    @Test
    @Tag("A19")
    void killLosesNoAcknowledgedTransaction() throws Exception {
        kill(1, 1);
    }

    @Test
    @Tag("A19")
    @Tag("long")
    void twentyKillsLoseNoAcknowledgedTransaction() throws Exception {
        kill(20, 2);
    }

    private void kill(int rounds, long seed) throws Exception {
        var random = new Random(seed);
        var proof = new Proof(new Rows(7, 30));
        for (int round = 0; round < rounds; round++) {
            long acknowledged = writeAndKill(random);
            TableStore store = TableStores.at(new StorePlace.Files(data));
            String which = "seed " + seed + " round " + round;
            try {
                var sound = assertInstanceOf(StoreState.Sound.class, store.open(), which);
                assertTrue(sound.version() >= acknowledged, which + ": " + sound + " after " + acknowledged);
                assertTrue(
                        sound.version() <= acknowledged + Proof.CHANGES,
                        which + ": " + sound + " after " + acknowledged);
                proof.advanceTo(sound.version());
                proof.assertContent(sound, store, Hsql.inFiles(data.resolve("db")));
            } finally {
                store.close();
            }
        }
    }

    /**
     * Requests more writes than the process can complete, and kills it in the meantime. About every third process is killed during a
     * rebuild.
     */
    private long writeAndKill(Random random) throws Exception {
        try (var process = new StoreProcess(data)) {
            String line = process.answer();
            assertTrue(line.startsWith("open "), line);
            int writes = 3 + random.nextInt(12);
            process.send("w".repeat(writes) + (random.nextInt(3) == 0 ? "r".repeat(5) : "w".repeat(100)));
            for (int i = 0; i < writes; i++) {
                line = process.answer();
                assertTrue(line.startsWith("done "), line);
            }
            long spin = System.nanoTime() + random.nextInt(20_000_000);
            while (System.nanoTime() < spin) {
                Thread.onSpinWait();
            }
            process.kill();
            for (String late = process.answer(); late != null; late = process.answer()) {
                line = late.startsWith("done ") ? late : line;
            }
            return Long.parseLong(line.substring("done ".length()));
        }
    }

    @Test
    @Tag("long")
    void gracefulEndKeepsEverything() throws Exception {
        try (var process = new StoreProcess(data)) {
            process.send("wwwrw");
            assertEquals("open 0", process.answer());
            for (int version : new int[] {20, 40, 60, 60, 80}) {
                assertEquals("done " + version, process.answer());
            }
        }
    }
}
