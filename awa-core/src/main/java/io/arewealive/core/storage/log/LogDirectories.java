package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds and prepares the subdirectories of a data directory that contain logs. Each epoch has its own subdirectory. */
final class LogDirectories {

    /** The name for the first epoch. Later epochs append their number. */
    static final String FIRST = "log";

    private LogDirectories() {}

    /**
     * Returns the directory of an epoch's log, and creates it if it does not exist. Earlier epochs keep their
     * directories. Other users lose their access to the data directory before anything is written to the log.
     */
    static Path prepare(Path directory, Epoch epoch) throws IOException {
        Path log = Files.createDirectories(
                directory.resolve(epoch.equals(Epoch.FIRST) ? FIRST : FIRST + "." + epoch.number()));
        DataPermissions.restrict(directory);
        return log;
    }

    static boolean isLog(Path entry) {
        return entry.getFileName().toString().matches(FIRST + "(\\.\\d+)?");
    }

    static boolean hasAnyLog(Path directory) throws IOException {
        try (Stream<Path> logs = Files.list(directory)) {
            for (Path log : logs.filter(Files::isDirectory).toList()) {
                if (isLog(log) && hasSegments(new RealDisk(log))) {
                    return true;
                }
            }
        }
        return false;
    }

    static boolean hasSegments(Disk logDisk) throws IOException {
        return logDisk.list().stream().anyMatch(name -> name.startsWith(LogRecovery.SEGMENT));
    }

    /** Deletes the files in the directory of a new log, which are left over from an attempt that did not complete. */
    static Disk emptied(Disk log) throws IOException {
        for (String name : log.list()) {
            log.delete(name);
        }
        return log;
    }

    static void writeFirstSnapshot(Disk log, SnapshotMeta meta, Bytes state) throws IOException {
        try (FileLog fresh = FileLog.open(log, LogOptions.standard(), () -> 0L)) {
            fresh.installSnapshot(new RaftEffect.PersistSnapshot(0, meta, state, true));
        }
    }
}
