package io.arewealive.core.storage.log;

import static io.arewealive.core.storage.log.FileLogContract.append;
import static io.arewealive.core.storage.log.FileLogContract.bytes;
import static io.arewealive.core.storage.log.FileLogContract.entries;
import static io.arewealive.core.storage.log.FileLogContract.meta;
import static io.arewealive.core.storage.log.FileLogContract.persist;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.RecoveredState;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FileLogDamageTest {

    static final LogOptions SMALL = new LogOptions(4 << 10, 4 << 10);
    private static final String LAST = LogRecovery.segmentName(3);

    /** The files of an intact log: three segments, of which the last one is in use, and a snapshot from the middle of the first one. */
    static SimDisk intactDisk() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            HardState voted = new HardState(3, Optional.of(LogModel.A));
            log.persist(persist(Optional.of(voted), OptionalLong.empty(), entries(1, 1, 3), 0));
            for (int i = 2; i <= 15; i++) {
                log.persist(append(entries(i, i, 3)));
            }
            log.saveSnapshot(meta(4, 3), bytes(900));
            assertEquals(3, log.status().segments());
        }
        return disk;
    }

    private static Map<String, byte[]> intactFiles() throws IOException {
        SimDisk disk = intactDisk();
        Map<String, byte[]> files = new TreeMap<>();
        disk.list().forEach(file -> files.put(file, disk.get(file)));
        return files;
    }

    private static SimDisk diskWith(Map<String, byte[]> files) {
        SimDisk disk = new SimDisk(new SplittableRandom(2));
        files.forEach(disk::put);
        return disk;
    }

    private static RecoveredState open(SimDisk disk) throws IOException {
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            return log.recovered();
        }
    }

    private static void assertRefusedAndUntouched(Map<String, byte[]> files, String... expected) throws IOException {
        SimDisk disk = diskWith(files);
        DamagedException e = assertThrows(DamagedException.class, () -> open(disk));
        for (String text : expected) {
            assertTrue(e.getMessage().contains(text), e::getMessage);
        }
        assertEquals(0, disk.operations(), "nothing may be changed");
    }

    @Test
    @Tag("slow")
    void flippedBitIsDetectedOrHarmless() throws IOException {
        Map<String, byte[]> files = intactFiles();
        RecoveredState acknowledged = open(diskWith(files));
        assertEquals(entries(5, 15, 3), acknowledged.entries());
        SplittableRandom random = new SplittableRandom(5);
        int found = 0;
        for (String file : files.keySet()) {
            byte[] contents = files.get(file);
            for (int at = 0; at < contents.length; at++) {
                int mask = 1 << random.nextInt(8);
                contents[at] ^= (byte) mask;
                SimDisk disk = diskWith(files);
                try {
                    RecoveredState opened = open(disk);
                    boolean fromTheLogAlone = opened.entries().equals(entries(1, 15, 3))
                            && opened.hardState().equals(acknowledged.hardState());
                    assertTrue(
                            opened.equals(acknowledged) || (file.startsWith(SnapshotFile.PREFIX) && fromTheLogAlone),
                            file + " byte " + at + " mask " + mask);
                } catch (DamagedException e) {
                    found++;
                    assertEquals(0, disk.operations());
                } finally {
                    contents[at] ^= (byte) mask;
                }
            }
        }

        assertTrue(found == 3 * (4 << 10), "found " + found);
    }

    @Test
    @Tag("slow")
    void detectsTruncatedFiles() throws IOException {
        Map<String, byte[]> files = intactFiles();
        for (String file : files.keySet()) {
            byte[] contents = files.get(file);
            for (int length = 0; length < contents.length; length++) {
                Map<String, byte[]> cut = new TreeMap<>(files);
                cut.put(file, Arrays.copyOf(contents, length));
                if (file.startsWith(SnapshotFile.PREFIX)) {
                    assertEquals(
                            entries(1, 15, 3),
                            open(diskWith(cut)).entries(),
                            "the log contains everything that the snapshot does");
                } else {
                    assertRefusedAndUntouched(cut, file);
                }
            }
        }
    }

    @Test
    void detectsMissingFiles() throws IOException {
        Map<String, byte[]> files = intactFiles();
        for (String file : files.keySet()) {
            Map<String, byte[]> rest = new TreeMap<>(files);
            rest.remove(file);
            if (file.startsWith(SnapshotFile.PREFIX)) {
                assertEquals(entries(1, 15, 3), open(diskWith(rest)).entries());
            } else {
                assertRefusedAndUntouched(rest, "missing");
            }
        }
    }

    @Test
    void refusesSnapshotWithoutLog() throws IOException {
        Map<String, byte[]> files = intactFiles();
        files.keySet().removeIf(file -> file.startsWith(LogRecovery.SEGMENT));

        assertRefusedAndUntouched(files, "term and vote are lost");
    }

    @Test
    void namesDamagedSnapshotThatIsNeeded() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            log.persist(append(entries(1, 30, 1)));
            log.saveSnapshot(meta(30, 1), bytes(900));
            log.persist(append(entries(31, 60, 1)));
            log.trim(30);
        }
        disk.flip(SnapshotFile.nameOf(30), 4200, 1);

        DamagedException e = assertThrows(DamagedException.class, () -> open(disk));

        assertEquals("sim/" + SnapshotFile.nameOf(30), e.file());
        assertEquals(4096, e.offset());
    }

    @Test
    void reportsDamagedSnapshotThatIsNotNeeded() throws IOException {
        Map<String, byte[]> files = intactFiles();
        files.get(SnapshotFile.nameOf(4))[4500] ^= 1;
        SimDisk disk = diskWith(files);

        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            assertEquals(entries(1, 15, 3), log.recovered().entries());
            assertTrue(log.notes().get(0).contains("not needed"), log.notes()::toString);
            log.saveSnapshot(meta(4, 3), bytes(901));
        }
        assertEquals(bytes(901), open(disk).snapshotData());
    }

    @Test
    void doesNotReadSnapshotThatWasDamagedLater() throws IOException {
        SimDisk disk = diskWith(intactFiles());
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            disk.flip(SnapshotFile.nameOf(4), 4500, 1);

            assertThrows(DamagedException.class, () -> log.readSnapshot(meta(4, 3), 0, 10));
            log.persist(append(entries(16, 16, 3)));
        }
    }

    @Test
    void detectsSwappedSegments() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] first = files.get(LogRecovery.segmentName(1));
        files.put(LogRecovery.segmentName(1), files.get(LogRecovery.segmentName(2)));
        files.put(LogRecovery.segmentName(2), first);

        assertRefusedAndUntouched(files, "does not match segment 1");
    }

    @Test
    void detectsOlderCopyOfSegment() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        Map<String, byte[]> files;
        byte[] older;
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            log.persist(append(entries(1, 2, 1)));
            older = disk.get(LogRecovery.segmentName(1));
            log.persist(append(entries(3, 40, 1)));
            files = new TreeMap<>();
            disk.list().forEach(file -> files.put(file, disk.get(file)));
        }
        files.put(LogRecovery.segmentName(1), older);

        assertRefusedAndUntouched(files, "the segment is truncated");
    }

    @Test
    void emptyBlockBeforeLaterBatchIsDamageAndNoTornEnd() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] last = files.get(LAST);
        assertEquals(SegmentBlock.Kind.FIRST, SegmentBlock.kind(last, 3, 2));
        Arrays.fill(last, SegmentBlock.BYTES, 2 * SegmentBlock.BYTES, (byte) 0);

        assertRefusedAndUntouched(files, LAST + " is damaged at byte 512", "a later one follows at byte 1024");
    }

    @Test
    void unknownDataAfterTheEndIsDamage() throws IOException {
        Map<String, byte[]> files = intactFiles();
        files.get(LAST)[4000] = 1;
        assertRefusedAndUntouched(files, LAST, "byte 3584");

        Map<String, byte[]> longer = intactFiles();
        longer.put(LAST, Arrays.copyOf(longer.get(LAST), (4 << 10) + 10));
        assertRefusedAndUntouched(longer, LAST, "was created with 4096");
    }

    @Test
    void blocksOfTwoBatchesAfterTheEndAreDamage() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] last = files.get(LAST);
        int end = SegmentScan.of(LAST, 3, last).end();
        byte[] one = SegmentBlock.encode(3, end, new byte[2000], 2000);
        System.arraycopy(one, SegmentBlock.BYTES, last, (end + 1) * SegmentBlock.BYTES, SegmentBlock.BYTES);
        assertEquals(entries(5, 15, 3), open(diskWith(files)).entries(), "a part of one batch is a torn end");
        byte[] other = SegmentBlock.encode(3, end, new byte[1600], 1600);
        System.arraycopy(other, 2 * SegmentBlock.BYTES, last, (end + 2) * SegmentBlock.BYTES, SegmentBlock.BYTES);

        assertRefusedAndUntouched(files, LAST, "another batch");
    }

    @Test
    void removesAndReportsTornEnd() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] last = files.get(LAST);
        int end = SegmentScan.of(LAST, 3, last).end();
        byte[] batch = SegmentBlock.encode(3, end, new byte[1500], 1500);
        System.arraycopy(batch, 0, last, end * SegmentBlock.BYTES, 2 * SegmentBlock.BYTES);
        SimDisk disk = diskWith(files);

        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            assertEquals(entries(5, 15, 3), log.recovered().entries());
            assertTrue(log.notes().get(0).startsWith("sim/" + LAST + ": discarded a batch"), log.notes()::toString);
        }
        assertArrayEquals(
                new byte[2 * SegmentBlock.BYTES],
                Arrays.copyOfRange(disk.get(LAST), end * SegmentBlock.BYTES, (end + 2) * SegmentBlock.BYTES));
    }

    @Test
    void refusalOfNewerSegmentNamesBothVersions() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] last = files.get(LAST);
        last[11] = 2;
        SegmentBlock.writeChecksum(last, 0, 3, 0);
        SimDisk disk = diskWith(files);

        NewerFormatException e = assertThrows(NewerFormatException.class, () -> open(disk));

        assertTrue(e.getMessage().contains(LAST + " has format version 2"), e::getMessage);
        assertTrue(e.getMessage().contains("up to 1"), e::getMessage);
        assertEquals(0, disk.operations());
    }

    @Test
    void refusesSnapshotOfNewerVersion() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] snapshot = files.get(SnapshotFile.nameOf(4));
        snapshot[11] = 2;
        SnapshotFile.sealHeader(snapshot);

        assertThrows(NewerFormatException.class, () -> open(diskWith(files)));
    }

    @Test
    void unknownRecordTypeIsDamage() throws IOException {
        Map<String, byte[]> files = intactFiles();
        byte[] last = files.get(LAST);
        int end = SegmentScan.of(LAST, 3, last).end();
        byte[] batch = SegmentBlock.encode(3, end, new byte[] {99}, 1);
        System.arraycopy(batch, 0, last, end * SegmentBlock.BYTES, SegmentBlock.BYTES);

        assertRefusedAndUntouched(files, LAST, "no record type 99");
    }
}
