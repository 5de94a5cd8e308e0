package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a log directory: the newest intact snapshot and the log that follows it. Reading does not
 * modify the directory.
 *
 * @param recovered the state for the Raft machine
 * @param lastIndex the index of the last entry in the log's files
 * @param snapshot the newest intact snapshot
 * @param segments the segments of the log in order; empty if the directory is new
 * @param end the first block after the last batch of the last segment
 * @param repairs the changes that must be made before the first write
 * @param notes messages for the operator about this startup
 */
record LogRecovery(
        RecoveredState recovered,
        long lastIndex,
        Optional<SnapshotFile> snapshot,
        List<SegmentHeader> segments,
        int end,
        List<Repair> repairs,
        List<String> notes) {

    static final String SEGMENT = "segment-";

    /** A change that must be made before the first write. */
    sealed interface Repair {
        /**
         * Rewrites a segment, omitting any partial batch that a crash left behind.
         *
         * <p>The last segment is rewritten at every startup, even without a partial batch. The rewrite makes sure that
         * the segment is durable. If a sync failed in the previous run, the segment's data may exist only in the
         * operating system's page cache.
         */
        record Rewrite(SegmentHeader segment, Bytes contents) implements Repair {}

        /**
         * Discards all log entries, because a durable snapshot has superseded them and the log does not record that
         * yet.
         */
        record Reset(long index) implements Repair {}

        /** Deletes a file that was never completed or is no longer needed. */
        record Delete(String file) implements Repair {}
    }

    static String segmentName(long number) {
        return SEGMENT + String.format(Locale.ROOT, "%010d", number);
    }

    static LogRecovery of(Disk disk) throws IOException {
        return new DirectoryReader(disk).run();
    }

    private record Segment(String name, Bytes data, SegmentScan scan) {

        boolean isEmpty() {
            return scan.end() == 1 && scan.torn() == 0;
        }

        /** Returns the repair that rewrites this segment with only its header and its complete batches. */
        Repair rewrite() {
            return new Repair.Rewrite(scan.header(), data.slice(0, scan.end() * SegmentBlock.BYTES));
        }

        /** Like {@link #rewrite}, but appends a seal if the segment has none. */
        Repair rewriteSealed() {
            if (scan.sealed()) {
                return rewrite();
            }
            byte[] seal = LogRecord.sealBlock(scan.header().number(), scan.end());
            byte[] contents = Arrays.copyOf(data.array(), (scan.end() + 1) * SegmentBlock.BYTES);
            System.arraycopy(seal, 0, contents, scan.end() * SegmentBlock.BYTES, seal.length);
            return new Repair.Rewrite(scan.header(), Bytes.owning(contents));
        }
    }

    private static final class DirectoryReader {
        private final Disk disk;
        private final List<String> files;
        private final List<SegmentHeader> segments = new ArrayList<>();
        private final List<Repair> repairs = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private Optional<SnapshotFile> snapshot = Optional.empty();
        private Bytes snapshotData = Bytes.EMPTY;
        private @Nullable DamagedException damagedSnapshot;
        private Optional<Repair> seal = Optional.empty();
        private int end;

        DirectoryReader(Disk disk) throws IOException {
            this.disk = disk;
            this.files = disk.list();
        }

        LogRecovery run() throws IOException {
            findSnapshot();
            long snapshotIndex = snapshot.map(found -> found.meta().index()).orElse(0L);
            deleteAll(file -> file.endsWith(".tmp"));
            List<String> names =
                    files.stream().filter(file -> file.startsWith(SEGMENT)).toList();
            if (names.isEmpty()) {
                return withoutSegments();
            }
            LogReplay replay = replay(names);
            requireCovered(replay, snapshotIndex);
            SnapshotMeta meta = snapshot.map(SnapshotFile::meta).orElse(SnapshotMeta.EMPTY);
            boolean isVoid = isVoid(replay, meta);
            if (isVoid) {
                repairs.add(new Repair.Reset(snapshotIndex));
            }
            // Delete older snapshots last, after the segment rewrite. The rewrite syncs the directory, which makes the
            // file name of the newest snapshot durable. Until then, a crash could lose the newest snapshot, and an
            // older snapshot would be needed.
            deleteAll(file ->
                    file.startsWith(SnapshotFile.PREFIX) && file.compareTo(SnapshotFile.nameOf(snapshotIndex)) < 0);
            RecoveredState recovered = new RecoveredState(
                    replay.hardState(),
                    Math.max(snapshotIndex, isVoid ? 0 : Math.min(replay.commit(), replay.lastIndex())),
                    meta,
                    snapshotData,
                    isVoid ? List.of() : replay.entriesAfter(snapshotIndex));
            return new LogRecovery(recovered, replay.lastIndex(), snapshot, List.copyOf(segments), end, repairs, notes);
        }

        private void deleteAll(Predicate<String> unneeded) {
            files.stream().filter(unneeded).forEach(file -> repairs.add(new Repair.Delete(file)));
        }

        private LogRecovery withoutSegments() {
            if (snapshot.isPresent() || damagedSnapshot != null) {
                throw new DamagedException(
                        disk.name(),
                        -1,
                        "there is a snapshot, but no " + SEGMENT + " file, so the node's Raft term and vote are lost");
            }
            return new LogRecovery(RecoveredState.empty(), 0, snapshot, List.of(), 0, repairs, notes);
        }

        private void findSnapshot() throws IOException {
            List<String> names = files.stream()
                    .filter(file -> file.startsWith(SnapshotFile.PREFIX))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            for (String name : names) {
                try {
                    SnapshotFile found = SnapshotFile.open(disk, name);
                    snapshotData = found.read(disk, 0, Math.toIntExact(found.dataBytes()));
                    snapshot = Optional.of(found);
                    return;
                } catch (DamagedException e) {
                    damagedSnapshot = damagedSnapshot == null ? e : damagedSnapshot;
                } finally {
                    disk.release(name);
                }
            }
        }

        private LogReplay replay(List<String> names) throws IOException {
            Segment segment = read(names.get(0), -1);
            LogReplay replay = new LogReplay(segment.scan().header());
            for (int i = 0; ; i++) {
                SegmentScan scan = segment.scan();
                replay.play(path(segment.name()), scan);
                segments.add(scan.header());
                if (scan.torn() > 0) {
                    notes.add(path(segment.name())
                            + ": discarded a batch that was only partly written when the node last stopped");
                }
                if (i == names.size() - 1) {
                    finish(segment);
                    return replay;
                }
                Segment next = read(names.get(i + 1), scan.header().number() + 1);
                boolean isJustMade = i + 1 == names.size() - 1 && next.isEmpty();
                if (isJustMade) {
                    seal = Optional.of(segment.rewriteSealed());
                } else if (!scan.sealed()) {
                    throw new DamagedException(
                            path(segment.name()),
                            (long) scan.end() * SegmentBlock.BYTES,
                            "the segment is truncated: its end marker is missing, although the next segment is in use");
                }
                segment = next;
            }
        }

        private void finish(Segment last) {
            if (last.scan().sealed()) {
                throw new DamagedException(
                        disk.name(), -1, segmentName(last.scan().header().number() + 1) + " is missing");
            }
            repairs.add(last.rewrite());
            // Seal the previous segment only after the last segment is durable, because the seal declares that the log
            // continues in the last segment. A normal rollover uses the same order.
            seal.ifPresent(repairs::add);
            end = last.scan().end();
        }

        private Segment read(String name, long expected) throws IOException {
            long number = numberOf(name);
            if (expected >= 0 && number != expected) {
                throw new DamagedException(disk.name(), -1, segmentName(expected) + " is missing");
            }
            try {
                byte[] data = disk.read(name, 0, Math.toIntExact(disk.size(name)));
                return new Segment(name, Bytes.owning(data), SegmentScan.of(path(name), number, data));
            } finally {
                disk.release(name);
            }
        }

        private long numberOf(String name) {
            try {
                long number = Long.parseLong(name.substring(SEGMENT.length()));
                if (name.equals(segmentName(number))) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // reported below
            }
            throw new DamagedException(path(name), 0, "this is not the name of a segment");
        }

        private void requireCovered(LogReplay replay, long snapshotIndex) {
            if (replay.base() <= snapshotIndex) {
                if (damagedSnapshot != null) {
                    notes.add(damagedSnapshot.getMessage()
                            + " It is not needed: the log still contains all entries of this snapshot.");
                }
                return;
            }
            if (damagedSnapshot != null) {
                throw damagedSnapshot;
            }
            throw new DamagedException(
                    disk.name(),
                    -1,
                    "the log begins after index " + replay.base() + " and the newest snapshot ends at " + snapshotIndex
                            + "; the entries between them are missing");
        }

        /**
         * Returns true if the snapshot supersedes the log: the log ends before the snapshot's index, or has another
         * term at that index. Such a snapshot came from another node.
         */
        private static boolean isVoid(LogReplay replay, SnapshotMeta meta) {
            return meta.index() > replay.lastIndex()
                    || (meta.index() > replay.base()
                            && replay.entry(meta.index()).term() != meta.term());
        }

        private String path(String name) {
            return disk.name() + "/" + name;
        }
    }
}
