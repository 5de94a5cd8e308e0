package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Creates the data directory for the first node of a cluster that starts from existing state, such as a backup.
 *
 * <p>The identity file is written last, and no server can start in the directory until then. A marker file identifies
 * the remains of a crashed attempt, which the next attempt deletes. An attempt writes and deletes files only while it
 * holds the directory's lock, so that it cannot delete the files of another attempt that is still running.
 */
public final class RestoredDirectory {

    private static final String MARKER = "restore.unfinished";

    private RestoredDirectory() {}

    /**
     * Creates the directory if it does not exist, and fills it. The content is durable when this method returns.
     *
     * @param said the settings that the first startup uses unless the configuration overrides them
     * @throws StartException if the directory is not empty or cannot be written; no new files are left in it
     */
    public static void create(
            Path directory,
            NodeId node,
            UUID clusterId,
            String clusterName,
            Map<String, String> said,
            SnapshotMeta meta,
            Bytes state) {
        try {
            requireRestorable(directory); // before locking, which creates files
            Files.createDirectories(directory);
            DirectoryLock lock = DirectoryLock.take(directory);
            try (lock) {
                requireRestorable(directory); // another restore may have finished since the first check
                try {
                    wipe(directory);
                    fill(directory, node, clusterId, clusterName, said, meta, state);
                } catch (IOException | RuntimeException e) {
                    clear(directory, e);
                    throw StartFailures.refusal(directory.toString(), e);
                }
            }
        } catch (DirectoryLock.HeldException e) {
            throw new StartException(
                    Reason.NOT_EMPTY,
                    directory + " is in use by " + e.getMessage() + ", and a backup can be restored only to an empty"
                            + " directory. Nothing was changed; specify another directory (--data)");
        } catch (IOException e) {
            throw StartFailures.refusal(directory.toString(), e);
        }
    }

    private static void fill(
            Path directory,
            NodeId node,
            UUID clusterId,
            String clusterName,
            Map<String, String> said,
            SnapshotMeta meta,
            Bytes state)
            throws IOException {
        Files.write(directory.resolve(MARKER), new byte[0]);
        try (RealDisk disk = new RealDisk(directory)) {
            LogDirectories.writeFirstSnapshot(
                    new RealDisk(LogDirectories.prepare(directory, Epoch.FIRST)), meta, state);
            LastStart.write(disk, said);
            BusyFiles.delete(directory.resolve(MARKER));
            disk.forceDirectory();
            var identity =
                    new Identity(node, Optional.of(clusterId), clusterName, Epoch.FIRST, IncarnationHistory.NONE);
            new IdentityFile(identity, true).write(disk);
        }
    }

    /** Accepts a directory that is missing, is empty except for its lock files, or holds an unfinished restore. */
    private static void requireRestorable(Path directory) throws IOException {
        if (!Files.exists(directory) || Files.exists(directory.resolve(MARKER))) {
            return;
        }
        if (!Files.isDirectory(directory)) {
            throw new StartException(
                    Reason.NOT_EMPTY, directory + " is not a directory; specify an empty one (--data)");
        }
        List<Path> lockFiles = DirectoryLock.files(directory);
        try (Stream<Path> there = Files.list(directory)) {
            Optional<Path> first =
                    there.filter(path -> !lockFiles.contains(path)).sorted().findFirst();
            if (first.isPresent()) {
                throw new StartException(
                        Reason.NOT_EMPTY,
                        directory + " is not empty (" + first.get().getFileName()
                                + " is in it), and a backup can be restored only to an empty directory. Nothing was"
                                + " changed; specify another directory (--data), or rename this one");
            }
        }
    }

    /** Deletes all files of a failed attempt, including the lock files. */
    private static void clear(Path directory, Exception cause) {
        try {
            wipe(directory);
            for (Path file : DirectoryLock.files(directory)) {
                BusyFiles.deleteIfExists(file);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Deletes everything in the directory except the lock files. The caller must hold the lock. */
    private static void wipe(Path directory) throws IOException {
        List<Path> kept = new ArrayList<>(DirectoryLock.files(directory));
        kept.addAll(List.of(directory, directory.resolve(MARKER)));
        List<Path> deepestFirst;
        try (Stream<Path> all = Files.walk(directory)) {
            deepestFirst = all.sorted(Comparator.reverseOrder())
                    .filter(path -> !kept.contains(path))
                    .toList();
        }
        for (Path path : deepestFirst) {
            BusyFiles.delete(path);
        }
        // Delete the marker last, because it identifies the other files as leftovers.
        BusyFiles.deleteIfExists(directory.resolve(MARKER));
    }
}
