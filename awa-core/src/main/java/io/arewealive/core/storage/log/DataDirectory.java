package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The data directory of a node: its lock, identity and log. A node without files uses an in-memory directory. */
public final class DataDirectory implements AutoCloseable {

    private final Optional<Path> path;
    private final Optional<DirectoryLock> lock;
    private final Disk disk;
    private Disk logDisk;
    private IdentityFile file;
    private boolean counted;

    private DataDirectory(
            Optional<Path> path, Optional<DirectoryLock> lock, Disk disk, Disk logDisk, IdentityFile file) {
        this.path = path;
        this.lock = lock;
        this.disk = disk;
        this.logDisk = logDisk;
        this.file = file;
        this.counted = !file.hasLog();
    }

    /**
     * Creates the directory if it does not exist, locks it, and increments this node's incarnation number, which
     * identifies one startup of the node.
     *
     * <p>If there is a log, the new incarnation is stored only when the log has been opened ({@link #openLog}), so that
     * a failed startup changes nothing.
     *
     * @param clusterName the cluster name for a new directory; an existing directory keeps the name with which it was
     *     created
     * @throws StartException if the directory cannot be written, is in use, or its identity is damaged; nothing remains
     *     locked
     */
    public static DataDirectory open(Path directory, String clusterName) {
        return open(directory, clusterName, UnaryOperator.identity());
    }

    /** Like {@link #open(Path, String)}, but lets a test wrap the disks of the directory and its log. */
    public static DataDirectory open(Path directory, String clusterName, UnaryOperator<Disk> disks) {
        DirectoryLock lock = lock(directory);
        Disk disk = disks.apply(new RealDisk(directory));
        try {
            IdentityFile file = start(disk, directory, clusterName);
            Disk logDisk = disks.apply(new RealDisk(
                    LogDirectories.prepare(directory, file.identity().epoch())));
            return new DataDirectory(Optional.of(directory), Optional.of(lock), disk, logDisk, file);
        } catch (IOException | RuntimeException e) {
            StartFailures.release(e, disk, lock);
            throw StartFailures.refusal(directory.toString(), e);
        }
    }

    /** Creates an in-memory directory for a node without files. Such a node has a new id at each startup. */
    public static DataDirectory inMemory(String clusterName) {
        Identity identity = Identity.create(clusterName).started();
        return new DataDirectory(
                Optional.empty(),
                Optional.empty(),
                new MemoryDisk(),
                new MemoryDisk(),
                new IdentityFile(identity, false));
    }

    /** Returns the path of the directory; empty if nothing is stored on disk. */
    public Optional<Path> path() {
        return path;
    }

    /** Returns the files for the node's other durable state. */
    public StateFiles stateFiles() {
        return new StateFiles(disk, this);
    }

    /** Returns the identity of this node. */
    public synchronized Identity identity() {
        return file.identity();
    }

    /**
     * Records that this node belongs to a cluster; durable when this returns. Fails if it belongs to a different one.
     */
    public synchronized void joined(UUID clusterId) {
        Optional<UUID> known = file.identity().clusterId();
        if (known.isPresent() && !known.get().equals(clusterId)) {
            throw new IllegalStateException(
                    "this node belongs to cluster " + known.get() + " and cannot join cluster " + clusterId);
        }
        if (known.isEmpty()) {
            save(new IdentityFile(file.identity().withCluster(clusterId), file.hasLog()));
        }
    }

    /**
     * Switches to the log of another {@link Epoch}. The switch is durable when this method returns. The previous log
     * remains on the disk unchanged.
     *
     * <p>The caller must close the current log before this call, and open the new log afterward.
     */
    public synchronized void beginEpoch(Epoch epoch) {
        try {
            logDisk = logDiskOf(epoch);
        } catch (IOException e) {
            throw logNotCreated(epoch, e);
        }
        save(new IdentityFile(file.identity().withEpoch(epoch), false));
    }

    /**
     * Like {@link #beginEpoch}, but for the node that starts the epoch. The new log begins with the given snapshot.
     * After a crash, the node has either its previous log or the complete new log.
     */
    public synchronized void formCluster(UUID clusterId, Epoch epoch, SnapshotMeta meta, Bytes state) {
        try {
            // A new node stays in its epoch, so its empty log is replaced. First record that there is no log.
            // Otherwise, the next startup would report a missing log after a crash during the replacement.
            if (epoch.equals(file.identity().epoch())) {
                save(new IdentityFile(file.identity(), false));
            }
            Disk next = logDiskOf(epoch);
            LogDirectories.writeFirstSnapshot(next, meta, state);
            save(new IdentityFile(file.identity().withCluster(clusterId).withEpoch(epoch), true));
            logDisk = next;
        } catch (IOException e) {
            throw logNotCreated(epoch, e);
        }
    }

    private Disk logDiskOf(Epoch epoch) throws IOException {
        Disk next = path.isPresent() ? new RealDisk(LogDirectories.prepare(path.get(), epoch)) : new MemoryDisk();
        return LogDirectories.emptied(next);
    }

    private LogFailedException logNotCreated(Epoch epoch, IOException cause) {
        return new LogFailedException(
                disk.name() + ": a log for epoch " + epoch.number() + " cannot be created: " + cause, cause);
    }

    /**
     * Adopts an id that was reserved for this node; durable when this returns. Only for a node that has never joined a
     * cluster.
     */
    public synchronized void adopt(NodeId node) {
        if (file.identity().clusterId().isPresent()) {
            throw new IllegalStateException(
                    "node " + file.identity().node() + " has joined its cluster and keeps its id");
        }
        save(new IdentityFile(file.identity().withNode(node), file.hasLog()));
    }

    /**
     * Stores the settings with which this node was started, for use at its next startup. The settings are durable when
     * this method returns. Writes nothing if the settings are unchanged.
     */
    public synchronized void started(Map<String, String> settings) throws IOException {
        if (path.isPresent() && !settings.equals(LastStart.read(path.get()))) {
            LastStart.write(disk, settings);
        }
    }

    /**
     * Returns true if a running node has locked the directory. The process that holds the lock must not call this
     * method, because the call would release the lock.
     */
    public static boolean isInUse(Path directory) throws IOException {
        return DirectoryLock.isHeld(directory);
    }

    /** Reads the id of the node that owns a directory. Needs neither the directory lock nor write access. */
    public static NodeId readNodeId(Path directory) throws IOException {
        return IdentityFile.readUnlocked(directory).identity().node();
    }

    /** Returns whether no node has ever started in this directory. */
    public static boolean isNew(Path directory) {
        try {
            boolean hasNode = Files.exists(directory.resolve(IdentityFile.NAME));
            return !hasNode && !(Files.isDirectory(directory) && LogDirectories.hasAnyLog(directory));
        } catch (IOException e) {
            return false; // opening the directory reports the error
        }
    }

    /**
     * Opens the log of this node. The caller closes it before this directory.
     *
     * @param nanos a clock that measures the duration of syncs
     * @throws StartException if the log is damaged or missing, was written by newer software, or cannot be written
     */
    public synchronized FileLog openLog(LogOptions options, LongSupplier nanos) {
        try {
            if (file.hasLog() && !LogDirectories.hasSegments(logDisk)) {
                throw new DamagedException(
                        logDisk.name(), -1, "the log is missing, so the node's Raft term and vote are lost");
            }
            FileLog log = FileLog.open(logDisk, options, nanos);
            if (!file.hasLog() || !counted) {
                file = new IdentityFile(file.identity(), true);
                file.write(disk);
                counted = true;
            }
            return log;
        } catch (IOException | DamagedException | NewerFormatException e) {
            StartFailures.release(e, logDisk);
            throw StartFailures.refusal(disk.name(), e);
        }
    }

    /**
     * Records in the lock file that the directory will be closed soon. The next instance that opens the directory then
     * waits instead of failing. Does not block, except for access to the lock file.
     */
    public void announceClose() throws IOException {
        if (lock.isPresent()) {
            lock.get().announceRelease();
        }
    }

    /**
     * Closes the directory and the files of its log, and releases the lock. Idempotent. The empty lock files remain.
     */
    @Override
    public synchronized void close() throws IOException {
        try {
            disk.close();
            logDisk.close();
        } finally {
            if (lock.isPresent()) {
                // Release the lock last, when this process can no longer write to the directory.
                lock.get().close();
            }
        }
    }

    private void save(IdentityFile next) {
        try {
            next.write(disk);
            file = next;
        } catch (AtomicFile.NotCreatedException e) {
            throw new LogStalledException(disk.name() + "/" + e.getMessage(), e);
        } catch (IOException e) {
            throw new LogFailedException(disk.name() + "/" + IdentityFile.NAME + " could not be written: " + e, e);
        }
    }

    private static IdentityFile start(Disk disk, Path directory, String clusterName) throws IOException {
        StateFiles.rejectOutdated(disk);
        Optional<IdentityFile> found = IdentityFile.read(disk);
        if (found.isEmpty() && LogDirectories.hasAnyLog(directory)) {
            throw new DamagedException(
                    disk.name() + "/" + IdentityFile.NAME,
                    -1,
                    "the identity file is missing, but the node's log still exists");
        }
        IdentityFile last = found.orElseGet(() -> new IdentityFile(Identity.create(clusterName), false));
        IdentityFile next = new IdentityFile(last.identity().started(), last.hasLog());
        if (!next.hasLog()) {
            next.write(disk);
        }
        return next;
    }

    static DirectoryLock lock(Path directory) {
        try {
            Files.createDirectories(directory.resolve(LogDirectories.FIRST));
            return DirectoryLock.take(directory);
        } catch (DirectoryLock.HeldException e) {
            throw new StartException(
                    Reason.IN_USE,
                    "the data directory " + directory + " is in use by " + e.getMessage()
                            + "; stop it, or configure another directory for this server (awa.data)");
        } catch (IOException e) {
            throw StartFailures.refusal(directory.toString(), e);
        }
    }
}
