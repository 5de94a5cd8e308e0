package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The data directory of a node: its lock, identity and log. A node that stores nothing on disk has one in memory. */
public final class DataDirectory implements AutoCloseable {

    private static final String LOG = "log";
    private static final String OUTDATED = "outdated";
    private static final String TIE_BREAKER_RECORD = "witness-record";
    private static final String ALERT_STATE = "alert-state";
    private static final String LINEAGE = "lineage";
    private static final int MAX_MESSAGE_BYTES = 4096;
    private static final int MAX_TEXT_BYTES = 64 << 10;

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
     * Creates the directory if it does not exist, locks it, and counts a new start of this node.
     *
     * <p>If there is a log, the start is counted only when the log has been opened ({@link #openLog}), so that a failed start changes
     * nothing.
     *
     * @param clusterName the name for a new directory; an existing one keeps the name with which it was created
     * @throws StartException if the directory cannot be written, is in use, or its identity is damaged; nothing remains locked
     */
    public static DataDirectory open(Path directory, String clusterName) {
        return open(directory, clusterName, UnaryOperator.identity());
    }

    /** For tests, which can wrap the disks of the directory and of its log. */
    public static DataDirectory open(Path directory, String clusterName, UnaryOperator<Disk> disks) {
        DirectoryLock lock = lock(directory);
        Disk disk = disks.apply(new RealDisk(directory));
        try {
            IdentityFile file = start(disk, directory, clusterName);
            Disk logDisk = disks.apply(
                    new RealDisk(logDirectory(directory, file.identity().epoch())));
            return new DataDirectory(Optional.of(directory), Optional.of(lock), disk, logDisk, file);
        } catch (IOException | RuntimeException e) {
            release(e, disk, lock);
            throw refusal(directory.toString(), e);
        }
    }

    /** Creates the data of a node without files. It has a new id at each start, and nothing is stored on disk. */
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

    /** Returns the identity of this node. */
    public synchronized Identity identity() {
        return file.identity();
    }

    /** Records that this node belongs to a cluster; durable when this returns. Fails if it belongs to a different one. */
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
     * Switches to the log of another epoch; durable when this returns. The former log remains on the disk unchanged.
     *
     * <p>The caller closes the current log before this call, and opens the new one after it.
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
     * Like {@link #beginEpoch}, for the node that starts the epoch with this snapshot. After a crash, the node has either its former log or
     * the complete new one.
     */
    public synchronized void formCluster(UUID clusterId, Epoch epoch, SnapshotMeta meta, Bytes state) {
        try {
            if (epoch.equals(file.identity().epoch())) { // the empty log of a new node is replaced
                save(new IdentityFile(file.identity(), false));
            }
            Disk next = logDiskOf(epoch);
            writeFirstSnapshot(next, meta, state);
            save(new IdentityFile(file.identity().withCluster(clusterId).withEpoch(epoch), true));
            logDisk = next;
        } catch (IOException e) {
            throw logNotCreated(epoch, e);
        }
    }

    private Disk logDiskOf(Epoch epoch) throws IOException {
        Disk next = path.isPresent() ? new RealDisk(logDirectory(path.get(), epoch)) : new MemoryDisk();
        return emptied(next);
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

    private LogFailedException logNotCreated(Epoch epoch, IOException cause) {
        return new LogFailedException(
                disk.name() + ": a log for epoch " + epoch.number() + " cannot be created: " + cause, cause);
    }

    /** Adopts an id that was reserved for this node; durable when this returns. Only for a node that has never joined a cluster. */
    public synchronized void adopt(NodeId node) {
        if (file.identity().clusterId().isPresent()) {
            throw new IllegalStateException(
                    "node " + file.identity().node() + " has joined its cluster and keeps its id");
        }
        save(new IdentityFile(file.identity().withNode(node), file.hasLog()));
    }

    /**
     * Stores the settings with which this node was started, for its next start; durable when this returns. Writes nothing if they are
     * unchanged.
     */
    public synchronized void started(Map<String, String> said) throws IOException {
        if (path.isPresent() && !said.equals(LastStart.read(path.get()))) {
            LastStart.write(disk, said);
        }
    }

    /**
     * Returns the promise that this node made while the nodes of a list bootstrap a cluster.
     *
     * @throws StartException if the promise is damaged
     */
    public synchronized Optional<Bytes> promise() {
        try {
            return PromiseFile.read(disk);
        } catch (IOException | DamagedException e) {
            throw refusal(disk.name(), e);
        }
    }

    /** Stores a promise; durable when this returns. */
    public synchronized void storePromise(Bytes promise) {
        try {
            PromiseFile.write(disk, promise);
        } catch (IOException e) {
            throw new LogFailedException(disk.name() + "/" + PromiseFile.NAME + " could not be written: " + e, e);
        }
    }

    /** Returns the newest tie-breaker record that this node knows, as passed to {@link #tieBreakerRecord(String)}. */
    public synchronized Optional<String> tieBreakerRecord() throws IOException {
        return disk.list().contains(TIE_BREAKER_RECORD)
                ? Optional.of(text(disk, TIE_BREAKER_RECORD))
                : Optional.empty();
    }

    /** Stores a tie-breaker record, which is one line; durable when this returns. */
    public synchronized void tieBreakerRecord(String record) throws IOException {
        storeLine(TIE_BREAKER_RECORD, record);
    }

    /** Returns the text that was last passed to {@link #storeAlertState}. */
    public synchronized Optional<String> alertState() throws IOException {
        return disk.list().contains(ALERT_STATE) ? Optional.of(text(disk, ALERT_STATE)) : Optional.empty();
    }

    /** Stores what the alerts need after a restart; durable when this returns. */
    public synchronized void storeAlertState(String state) throws IOException {
        storeLine(ALERT_STATE, state);
    }

    /**
     * Returns the lineage of the discovery table with which this directory was last used.
     *
     * @throws StartException if the file is damaged
     */
    public synchronized Optional<Lineage> lineage() {
        try {
            return disk.list().contains(LINEAGE) ? Optional.of(Lineage.parse(text(disk, LINEAGE))) : Optional.empty();
        } catch (IOException e) {
            throw refusal(disk.name(), e);
        } catch (IllegalArgumentException e) {
            throw new StartException(
                    Reason.DATA_DAMAGED,
                    disk.name() + "/" + LINEAGE + " is damaged, or was written by a newer version of AWA; make sure"
                            + " that this node uses the same database as before, and delete the file",
                    e);
        }
    }

    /** Stores the lineage of the discovery table; durable when this returns. */
    public synchronized void storeLineage(Lineage lineage) {
        try {
            storeLine(LINEAGE, lineage.content());
        } catch (AtomicFile.NotCreatedException e) {
            throw new LogStalledException(disk.name() + "/" + e.getMessage(), e);
        } catch (IOException e) {
            throw new LogFailedException(disk.name() + "/" + LINEAGE + " could not be written: " + e, e);
        }
    }

    private void storeLine(String name, String line) throws IOException {
        byte[] text = (line + "\n").getBytes(StandardCharsets.UTF_8);
        AtomicFile.create(disk, name + ".tmp", name, made -> disk.write(made, 0, text, 0, text.length));
    }

    private static String text(Disk disk, String name) throws IOException {
        int length = (int) Math.min(disk.size(name), MAX_TEXT_BYTES);
        String text = new String(disk.read(name, 0, length), StandardCharsets.UTF_8).strip();
        disk.release(name);
        return text;
    }

    /** Returns whether a node has opened the directory. Must not be called by that node's process, which would lose its lock. */
    public static boolean isInUse(Path directory) throws IOException {
        return DirectoryLock.isHeld(directory);
    }

    /** Returns whether no node has ever started in this directory. */
    public static boolean isNew(Path directory) {
        try {
            boolean hasNode = Files.exists(directory.resolve(IdentityFile.NAME));
            return !hasNode && !(Files.isDirectory(directory) && hasAnyLog(directory));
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
            if (file.hasLog() && !hasSegments(logDisk)) {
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
            release(e, logDisk);
            throw refusal(disk.name(), e);
        }
    }

    /**
     * Announces that the directory will be closed soon: the next instance that opens it waits for that. Does not block, except for access
     * to the lock file.
     */
    public void announceClose() throws IOException {
        if (lock.isPresent()) {
            lock.get().announceRelease();
        }
    }

    /** Closes the directory and the files of its log, and releases the lock. Idempotent. The empty lock files remain. */
    @Override
    public synchronized void close() throws IOException {
        try {
            disk.close();
            logDisk.close();
        } finally {
            if (lock.isPresent()) {
                lock.get().close(); // last, when nothing more is written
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

    /**
     * Prevents all further starts in this directory, because its content is older than what its node has promised.
     *
     * <p>Counting starts would not be sufficient: after some of them the directory would appear to be current.
     */
    public synchronized void markOutdated(String message) {
        byte[] text = (message + "\n").getBytes(StandardCharsets.UTF_8);
        int length = Math.min(text.length, MAX_MESSAGE_BYTES);
        try {
            AtomicFile.create(disk, OUTDATED + ".tmp", OUTDATED, made -> disk.write(made, 0, text, 0, length));
        } catch (AtomicFile.NotCreatedException e) {
            throw new LogStalledException(disk.name() + "/" + e.getMessage(), e);
        } catch (IOException e) {
            throw new LogFailedException(disk.name() + "/" + OUTDATED + " could not be written: " + e, e);
        }
    }

    private static void rejectOutdated(Disk disk) throws IOException {
        if (disk.list().contains(OUTDATED)) {
            throw new DamagedException(disk.name() + "/" + OUTDATED, -1, text(disk, OUTDATED));
        }
    }

    private static IdentityFile start(Disk disk, Path directory, String clusterName) throws IOException {
        rejectOutdated(disk);
        Optional<IdentityFile> found = IdentityFile.read(disk);
        if (found.isEmpty() && hasAnyLog(directory)) {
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

    /** Returns the directory of an epoch's log, and creates it if it does not exist. The logs of former epochs remain in theirs. */
    static Path logDirectory(Path directory, Epoch epoch) throws IOException {
        return Files.createDirectories(directory.resolve(epoch.equals(Epoch.FIRST) ? LOG : LOG + "." + epoch.number()));
    }

    private static boolean hasAnyLog(Path directory) throws IOException {
        try (Stream<Path> logs = Files.list(directory)) {
            for (Path log : logs.filter(Files::isDirectory).toList()) {
                boolean isLog = log.getFileName().toString().matches(LOG + "(\\.\\d+)?");
                if (isLog && hasSegments(new RealDisk(log))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasSegments(Disk logDisk) throws IOException {
        return logDisk.list().stream().anyMatch(name -> name.startsWith(LogRecovery.SEGMENT));
    }

    static DirectoryLock lock(Path directory) {
        try {
            Files.createDirectories(directory.resolve(LOG));
            return DirectoryLock.take(directory);
        } catch (DirectoryLock.HeldException e) {
            throw new StartException(
                    Reason.IN_USE,
                    "the data directory " + directory + " is in use by " + e.getMessage()
                            + "; stop it, or configure another directory for this server (awa.data)");
        } catch (IOException e) {
            throw refusal(directory.toString(), e);
        }
    }

    static void release(Exception cause, AutoCloseable... held) {
        for (AutoCloseable each : held) {
            try {
                each.close();
            } catch (Exception e) {
                cause.addSuppressed(e);
            }
        }
    }

    static RuntimeException refusal(String directory, Exception e) {
        if (e instanceof DamagedException) {
            return new StartException(Reason.DATA_DAMAGED, String.valueOf(e.getMessage()), e);
        }
        if (e instanceof NewerFormatException) {
            return new StartException(Reason.INCOMPLETE, String.valueOf(e.getMessage()), e);
        }
        if (e instanceof IOException) {
            String why = e instanceof AccessDeniedException ? "access denied to " + e.getMessage() : e.toString();
            return new StartException(
                    Reason.DATA_NOT_WRITABLE,
                    "the data directory " + directory + " cannot be written: " + why + "; make sure that the user "
                            + Ownership.processUser() + " can write there and that there is free space,"
                            + " or configure another directory (awa.data)",
                    e);
        }
        return e instanceof RuntimeException same ? same : new IllegalStateException(e);
    }
}
