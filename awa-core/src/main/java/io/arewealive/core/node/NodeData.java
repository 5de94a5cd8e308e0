package io.arewealive.core.node;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.pool.Dependence;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Opens the key file, the database and the data directory of a node. Most mistakes in a deployment show here, so this
 * step is never deferred. It should load few classes.
 */
final class NodeData {

    private static final AsyncLogger LOG = AsyncLogger.of(NodeData.class);

    private final AwaConfig config;
    private final Storage storage;
    private final DataDirectory directory;
    private final Optional<Supplier<ClusterKeys>> keys;
    private final FileLog log;
    private final StartMode startMode;
    private final Optional<UUID> cluster;
    private volatile boolean needsDatabase = true;
    private volatile Supplier<Dependence> dependence = () -> Dependence.NONE;
    private CompletableFuture<Void> writersClosed = CompletableFuture.completedFuture(null);

    NodeData(NodeBasics basics, UnaryOperator<Disk> disks) {
        this.config = basics.config();
        Threads threads = basics.threads();
        LongSupplier nanos = threads::nowNanos;
        CloseSequence closing = basics.closeSequence();
        var keySource = new KeySource(config, basics.wallClock());
        Optional<ClusterKeys> fileKeys = keySource.openFile();
        this.storage = closing.add(new Storage(
                config, basics.plan(), basics.wallClock(), threads, () -> needsDatabase, () -> dependence.get()));
        if (config.place().directory().map(DataDirectory::isNew).orElse(true)) {
            HeapCheck.ofProcess().requireRoomFor(config, basics.wording());
        }
        config.place()
                .directory()
                .filter(DataDirectory::isNew)
                .ifPresent(unused -> StartMode.requireStartMode(basics.plan(), config, basics.wording()));
        DataOpener.Opened opened = new DataOpener(config, disks, nanos)
                .open(storage.discoveryTable()
                        .map(table -> new DatabaseCheck(
                                threads, config, table, basics.plan().failFast())));
        this.directory = opened.data();
        closing.add(this::releaseWhenClosed);
        this.keys = config.start().discovery().keysInDatabase()
                ? storage.discoveryTable().map(table -> keySource.fetch(table, directory.path(), closing))
                : fileKeys.map(open -> () -> open);
        this.log = opened.log().orElseGet(() -> directory.openLog(LogOptions.standard(), nanos));
        this.startMode = new StartMode(basics.plan(), config, directory, nanos, basics.wallClock()::millis);
        this.cluster = startMode.cluster(basics.wording());
    }

    Storage storage() {
        return storage;
    }

    DataDirectory directory() {
        return directory;
    }

    /** Returns the keys. Those from the database are decrypted only now, because that takes long. */
    Optional<ClusterKeys> openKeys() {
        return keys.map(Supplier::get);
    }

    /** Returns how the connections are protected, as the status shows it. */
    String security() {
        if (keys.isPresent()) {
            return "tls";
        }
        return config.network().isLoopback() ? "loopback" : "insecure";
    }

    FileLog log() {
        return log;
    }

    StartMode startMode() {
        return startMode;
    }

    Optional<UUID> cluster() {
        return cluster;
    }

    void setNeedsDatabase(boolean needs) {
        needsDatabase = needs;
    }

    void setDependence(Supplier<Dependence> source) {
        dependence = source;
    }

    /** Keeps the data directory locked until a writer of its files has closed. */
    void keepLockedUntil(CompletableFuture<Void> writerClosed) {
        writersClosed = CompletableFuture.allOf(writersClosed, writerClosed);
    }

    private void releaseWhenClosed() {
        CompletableFuture<Void> unused = writersClosed.thenRun(this::release);
    }

    private void release() {
        try {
            directory.close();
        } catch (IOException e) {
            LOG.warn(
                    "node={} closing the data directory failed: {}",
                    config.identity().name(),
                    e.toString());
        }
    }
}
