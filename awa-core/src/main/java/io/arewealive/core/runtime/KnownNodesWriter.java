package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.storage.log.KnownNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Writes the list of known nodes to the data directory.
 *
 * <p>The write is delayed briefly after a change of the node table, so that many changes cause a single write. It runs
 * on a dedicated thread, which exits when idle.
 */
public final class KnownNodesWriter implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(KnownNodesWriter.class);
    private static final long WRITE_DELAY_MILLIS = 200;
    private static final long IDLE_SECONDS = 5;
    private static final long CLOSE_MILLIS = 500;

    private final String node;
    private final Path directory;
    private final Supplier<Optional<UUID>> clusterId;
    private final ScheduledThreadPoolExecutor thread;
    private final Runnable writing;
    private final AtomicReference<Optional<NodeSnapshot>> pendingSnapshot = new AtomicReference<>(Optional.empty());
    private long version = -1; // accessed only by the loop

    /**
     * Creates a writer for a data directory.
     *
     * @param clusterId supplies the cluster id, empty if there is none yet; may block
     */
    public KnownNodesWriter(Threads threads, Path directory, Supplier<Optional<UUID>> clusterId) {
        this.node = threads.node();
        this.directory = directory;
        this.clusterId = clusterId;
        thread = new ScheduledThreadPoolExecutor(1, threads.factory("awa-known-nodes-" + node));
        writing = threads.reportingFailures("the writing of known-nodes", this::write);
        thread.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        thread.setRejectedExecutionHandler((work, executor) -> {}); // tasks after the shutdown are ignored
    }

    /** Schedules a write if the node table of this snapshot is new. Called only by the loop; never blocks. */
    public void update(NodeSnapshot snapshot) {
        if (snapshot.table().nodes().isEmpty() || snapshot.table().version() == version) {
            return;
        }
        version = snapshot.table().version();
        if (pendingSnapshot.getAndSet(Optional.of(snapshot)).isEmpty()) {
            Future<?> unused = thread.schedule(writing, WRITE_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void write() {
        Optional<NodeSnapshot> snapshot = pendingSnapshot.getAndSet(Optional.empty());
        Optional<UUID> cluster = clusterId.get();
        if (snapshot.isEmpty() || cluster.isEmpty()) {
            return;
        }
        try {
            known(cluster.get(), snapshot.get()).write(directory);
        } catch (IOException e) {
            LOG.debug("node={} cannot write the known nodes to {}: {}", node, directory, e.toString());
        }
    }

    private static KnownNodes known(UUID clusterId, NodeSnapshot snapshot) {
        return new KnownNodes(
                clusterId,
                snapshot.status().cluster(),
                snapshot.status().viewer(),
                snapshot.table().version(),
                snapshot.status().takenAt(),
                snapshot.status().security(),
                snapshot.table().nodes().stream().map(KnownNodes.Row::of).toList());
    }

    /** Writes the latest node table and stops the thread; waits for a limited time. Idempotent. */
    @Override
    public void close() {
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.execute(writing);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
