package io.arewealive.core.storage.log;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FileLogCrashTest {

    private static final LogOptions SMALL = new LogOptions(16 << 10, 4 << 10);

    @Test
    @Tag("slow")
    void keepsExactlyWhatWasAcknowledgedAfterAnyCrash() {
        run(0, 1000);
    }

    @Test
    @Tag("long")
    void losesNothingAcknowledgedInManyCrashes() {
        run(1000, Long.getLong("test.log.seeds", 20_000));
    }

    @Test
    @Tag("slow")
    void losesNothingAfterFailureAndCrashInTheNextStart() throws IOException {
        int failAt = 0;
        while (failThenCrash(failAt, Integer.MAX_VALUE / 2, new SplittableRandom(0))) {
            for (int crashAt = 0; crashAt < 25; crashAt++) {
                for (int seed = 0; seed < 2; seed++) {
                    failThenCrash(failAt, crashAt, new SplittableRandom(seed));
                }
            }
            failAt++;
        }
        assertTrue(failAt > 60, "only " + failAt + " operations");
    }

    /**
     * Writes some full segments, a snapshot and a snapshot from another node. Then the process restarts, and the machine crashes during
     * that start.
     */
    private static boolean failThenCrash(int failAt, int crashAt, SplittableRandom random) throws IOException {
        SimDisk disk = new SimDisk(random);
        LogOptions tiny = new LogOptions(2 << 10, 2 << 10);
        long acknowledged = 0;
        boolean failed = false;
        try (FileLog log = FileLog.open(disk, tiny, () -> 0)) {
            disk.failAfter(failAt);
            for (long i = 1; i <= 9; i++) {
                log.persist(FileLogContract.append(FileLogContract.entries(i, i, 1)));
                acknowledged = i;
            }
            log.saveSnapshot(FileLogContract.meta(5, 1), FileLogContract.bytes(600));
            log.trim(5);
            log.installSnapshot(
                    new RaftEffect.PersistSnapshot(0, FileLogContract.meta(7, 2), FileLogContract.bytes(700), true));
            acknowledged = 7;
        } catch (LogFailedException | LogStalledException e) {
            failed = true;
        }
        disk.kill();
        disk.crashAfter(crashAt);
        try {
            FileLog.open(disk, tiny, () -> 0).close();
        } catch (SimDisk.Crash e) {
            // at any of its operations
        }
        disk.crash();

        try (FileLog log = FileLog.open(disk, tiny, () -> 0)) {
            long last = log.status().lastIndex();
            String where = "failed at " + failAt + ", crashed at " + crashAt;
            assertTrue(last >= acknowledged || last == 7, () -> where + ", found " + last);
            log.persist(FileLogContract.append(FileLogContract.entries(last + 1, last + 1, 3)));
        } catch (DamagedException e) {
            fail("failed at " + failAt + ", crashed at " + crashAt, e);
        }
        return failed;
    }

    private static void run(long fromSeed, long toSeed) {
        for (long seed = fromSeed; seed < toSeed; seed++) {
            try {
                new Run(seed).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                fail("seed " + seed, e);
            }
        }
    }

    /** The log of a node that writes, crashes at a random operation or has a disk error, and starts again. */
    private static final class Run {
        private final SplittableRandom random;
        private final SimDisk disk;
        private LogModel acknowledged = LogModel.empty();
        private LogModel requested = acknowledged;

        Run(long seed) {
            random = new SplittableRandom(seed);
            disk = new SimDisk(random.split());
        }

        void run() throws IOException {
            for (int round = 0; round < 6; round++) {
                writeUntilFailure();
            }
            disk.crash();
            start();
        }

        private void writeUntilFailure() throws IOException {
            boolean crashes = random.nextInt(3) > 0;
            int operations = random.nextInt(60);
            if (crashes) {
                disk.crashAfter(operations);
            } else {
                disk.failAfter(operations);
            }
            try (FileLog log = start()) {
                for (int i = 0; i < 40; i++) {
                    performRandomOperation(log);
                    acknowledged = requested;
                }
            } catch (SimDisk.Crash | LogFailedException | LogStalledException | IOException e) {
                assertTrue(!(e instanceof IOException) || e.getMessage().contains("injected"), e::toString);
            }
            if (crashes || random.nextBoolean()) {
                disk.crash();
            } else {
                disk.kill();
            }
        }

        private FileLog start() throws IOException {
            FileLog log = FileLog.open(disk, SMALL, () -> 0);
            RecoveredState found = log.recovered();
            if (requested.matches(found)) {
                acknowledged = requested;
            }
            requested = acknowledged;
            assertTrue(acknowledged.matches(found), () -> "acknowledged\n" + acknowledged + "\nand found\n" + found);
            return log;
        }

        private void performRandomOperation(FileLog log) {
            int choice = random.nextInt(20);
            long first = acknowledged.snapshot().index();
            if (choice < 15) {
                List<RaftEffect.Persist> effects = new ArrayList<>();
                for (int i = random.nextInt(3); i >= 0; i--) {
                    RaftEffect.Persist effect = requested.randomPersist(random);
                    effects.add(effect);
                    requested = requested.with(effect);
                }
                log.persist(effects);
            } else if (choice < 17 && acknowledged.commit() > first) {
                long index = first + 1 + random.nextLong(acknowledged.commit() - first);
                SnapshotMeta meta = acknowledged.meta(index);
                Bytes data = LogModel.randomData(random);
                requested = acknowledged.with(meta, data, false);
                log.saveSnapshot(meta, data);
            } else if (choice == 17) {
                install(log);
            } else {
                log.trim(random.nextLong(acknowledged.last() + 10));
            }
        }

        private void install(FileLog log) {
            long index = acknowledged.commit() + 1 + random.nextLong(20);
            boolean known = index <= acknowledged.last() && random.nextBoolean();
            SnapshotMeta meta = known
                    ? acknowledged.meta(index)
                    : new SnapshotMeta(index, acknowledged.hardState().term() + 1, Membership.of(Set.of(LogModel.A)));
            Bytes data = LogModel.randomData(random);
            requested = acknowledged.with(meta, data, !known);
            log.installSnapshot(new RaftEffect.PersistSnapshot(0, meta, data, !known));
        }
    }
}
