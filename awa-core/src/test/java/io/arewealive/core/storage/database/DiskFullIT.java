package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.event.EventStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full file system, simulated by a limit on the size of the files of a process, which requires no privileges. */
class DiskFullIT {

    @TempDir
    Path data;

    private StoreProcess process;
    private int changes;

    private void start(int changesPerBatch) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/prlimit")), "prlimit is not installed");
        changes = changesPerBatch;
        process = new StoreProcess(data, changes);
        assertEquals("open 0", process.answer());
        process.send("ww");
        assertDone(1);
        assertDone(2);
    }

    @AfterEach
    void stop() {
        if (process != null) {
            process.close();
        }
    }

    /** HSQLDB buffers 16 KiB of its log, which is as much as 20 changes need. */
    @ParameterizedTest
    @ValueSource(ints = {1, 21})
    @Tag("long")
    void refusesWritesUntilThereIsSpaceAgain(int changesPerBatch) throws Exception {
        start(changesPerBatch);
        limitFiles(1_000);
        process.send("www");
        for (int i = 0; i < 3; i++) {
            assertRefused();
        }

        limitFiles(1L << 40);
        process.send("ww");
        assertDone(3);
        assertDone(4);
        process.kill();

        assertContent(4, 0);
    }

    /** The rows fit into the buffer of HSQLDB. It only logs that the buffer could not be written, and reports the commit as successful. */
    @Test
    void refusesCommitThatDidNotReachTheDisk() throws Exception {
        start(Proof.CHANGES);
        limitFiles(Files.size(data.resolve("db").resolve("awa.log")));
        process.send("e");
        assertRefused();

        limitFiles(1L << 40);
        process.send("e");
        assertDone(2);
        process.kill();

        assertContent(2, 1);
    }

    private void assertDone(int batches) throws IOException {
        assertEquals("done " + batches * changes, process.answer());
    }

    private void assertRefused() throws IOException {
        String refused = process.answer();
        assertTrue(refused.startsWith("refused "), refused);
    }

    private void assertContent(int batches, int moreLocalEvents) throws Exception {
        try (TableStore store = TableStores.at(new StorePlace.Files(data))) {
            var proof = new Proof(new Rows(7, 30), changes);
            proof.advanceTo((long) batches * changes);
            assertEquals(proof.rows.sound(), store.open());
            assertEquals(proof.rows.localEvents.size() + moreLocalEvents, store.lastEvent(EventStream.LOCAL));
            if (moreLocalEvents == 0) {
                proof.assertContent(proof.rows.sound(), store, Hsql.inFiles(data.resolve("db")));
            }
        }
    }

    private void limitFiles(long bytes) throws IOException, InterruptedException {
        var command = List.of("/usr/bin/prlimit", "--pid", Long.toString(process.pid()), "--fsize=" + bytes + ":");
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
    }
}
