package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data directory of a stopped node during a forced recovery, which lets the node continue without a quorum.
 *
 * <p>Reading changes no file content. The recovery writes a new log next to the current log, and then atomically
 * switches the identity file to the new log. Until that switch, the node is unchanged. Afterwards, the previous log
 * remains on disk, unchanged and unused.
 */
public final class SurvivorDirectory implements AutoCloseable {

    private final Path directory;
    private final DirectoryLock lock;
    private final RealDisk disk;
    private final IdentityFile file;
    private final RecoveredState recovered;

    private SurvivorDirectory(
            Path directory, DirectoryLock lock, RealDisk disk, IdentityFile file, RecoveredState recovered) {
        this.directory = directory;
        this.lock = lock;
        this.disk = disk;
        this.file = file;
        this.recovered = recovered;
    }

    /**
     * Locks the directory and reads it.
     *
     * @throws StartException if the directory is in use by a server, contains no node, or is damaged; nothing was
     *     changed
     */
    public static SurvivorDirectory open(Path directory) {
        if (!Files.isRegularFile(directory.resolve(IdentityFile.NAME))) {
            throw new StartException(
                    Reason.NO_START_GIVEN,
                    "there is no node in " + directory + ": it has no file " + IdentityFile.NAME
                            + "; specify the data directory of the surviving node (--data)");
        }
        DirectoryLock lock = DataDirectory.lock(directory);
        RealDisk disk = new RealDisk(directory);
        try {
            IdentityFile file = IdentityFile.read(disk).orElseThrow();
            Path log = LogDirectories.prepare(directory, file.identity().epoch());
            RealDisk logDisk = new RealDisk(log);
            try {
                LocalizedNames.migrate(logDisk);
                return new SurvivorDirectory(
                        directory, lock, disk, file, LogRecovery.of(logDisk).recovered());
            } finally {
                logDisk.close();
            }
        } catch (IOException | RuntimeException e) {
            StartFailures.release(e, disk, lock);
            throw StartFailures.refusal(directory.toString(), e);
        }
    }

    /** Returns the identity of the node. */
    public Identity identity() {
        return file.identity();
    }

    /** Returns the state that was recovered from the node's log. */
    public RecoveredState recovered() {
        return recovered;
    }

    /** Returns the directory of the node's log. */
    public Path log() throws IOException {
        return LogDirectories.prepare(directory, identity().epoch());
    }

    /**
     * Switches the node to a new epoch whose log starts with this snapshot. The switch is durable when this method
     * returns.
     *
     * @throws StartException if the new epoch could not be written; the node is then unchanged
     */
    public void continueIn(Epoch epoch, SnapshotMeta meta, Bytes data) {
        try {
            Disk log = LogDirectories.emptied(new RealDisk(LogDirectories.prepare(directory, epoch)));
            LogDirectories.writeFirstSnapshot(log, meta, data);
            new IdentityFile(identity().withEpoch(epoch), true).write(disk);
        } catch (IOException | RuntimeException e) {
            throw StartFailures.refusal(directory.toString(), e);
        }
    }

    @Override
    public void close() throws IOException {
        disk.close();
        lock.close();
    }
}
