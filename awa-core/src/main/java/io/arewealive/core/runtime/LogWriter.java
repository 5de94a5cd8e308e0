package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogStalledException;
import io.arewealive.core.storage.log.LogStats;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Writes the log files on the thread {@code awa-log}.
 *
 * <p>All waiting entries are made durable together with a single sync. The queue needs no limit of its own, because the
 * consensus engine stops accepting commands when too many are in progress.
 */
public final class LogWriter implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(LogWriter.class);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration COMMIT_DELAY = Duration.ofMillis(200);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final String node;
    private final LinkedBlockingQueue<Effect> queue = new LinkedBlockingQueue<>();
    private volatile FileLog log;
    private final Mailbox mailbox;
    private final ChunkSender chunks;
    private final IdentityStore identity;
    private final Thread thread;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private volatile boolean stopping;
    private boolean failed;

    /** Sends chunks of this node's snapshot. */
    public interface ChunkSender {
        /** Sends one chunk. Called on the thread of this writer. */
        void send(RaftEffect.SendSnapshotChunk wanted, long total, Bytes data);
    }

    /**
     * Stores the identity of this node and of its log. Called on the thread of this writer; changes are durable when a
     * call returns.
     */
    public interface IdentityStore {
        /** Stores that this node belongs to this cluster. */
        void joined(UUID clusterId);

        /** Stores a promise that this node has made while the nodes agree on which of them bootstraps the cluster. */
        void storePromise(BootstrapPromise promise);

        /** Stores the lineage of the discovery table. */
        void storeLineage(Lineage lineage);

        /** Creates the cluster that this node bootstraps; returns its initial state. */
        RecoveredState bootstrap(UUID clusterId);

        /** Stores the new id of this node. */
        void changeNodeId(NodeId reserved);

        /** Marks the data directory as outdated, so that no server starts on it again. */
        void outdated(String message);

        /** Sets the closed log aside and creates one for another epoch; returns the open log. */
        FileLog startEpoch(Epoch epoch);

        /**
         * Like {@link #startEpoch}, but the new log begins with the whole content of the closed log, and with this node
         * as the only voter.
         */
        FileLog formCluster(Effect.FormCluster form);
    }

    /** Creates a writer that has not been started. Closing the writer also closes the log. */
    public LogWriter(Threads threads, FileLog log, Mailbox mailbox, ChunkSender chunks, IdentityStore papers) {
        this.node = threads.node();
        this.log = log;
        this.mailbox = mailbox;
        this.chunks = chunks;
        this.identity = papers;
        this.thread = threads.critical("awa-log-" + node, this::run, this::fail);
    }

    /** Returns statistics about the log files. Thread-safe. */
    public LogStats status() {
        return log.status();
    }

    /** Starts the writer thread. */
    public void start() {
        thread.start();
    }

    /** Queues an effect that concerns the log, its snapshots or the identity of this node. */
    public void add(Effect effect) {
        if (!closed.isDone()) {
            queue.add(effect);
        }
    }

    private void run() {
        try {
            processEffects();
            writeCommit();
        } finally {
            closeLog();
            closed.complete(null);
        }
    }

    private void processEffects() {
        List<Effect> work = new ArrayList<>();
        try {
            while (!stopping || !queue.isEmpty()) {
                work.add(next());
                queue.drainTo(work);
                execute(work);
                work.clear();
            }
        } catch (InterruptedException e) {
            execute(drain());
        }
    }

    private Effect next() throws InterruptedException {
        while (!failed && log.hasUnwrittenCommit()) {
            Effect soon = queue.poll(COMMIT_DELAY.toMillis(), TimeUnit.MILLISECONDS);
            if (soon != null) {
                return soon;
            }
            writeCommit();
        }
        return queue.take();
    }

    private void writeCommit() {
        if (!failed) {
            retryWhileStalled(log::writeCommit);
        }
    }

    private List<Effect> drain() {
        List<Effect> rest = new ArrayList<>();
        queue.drainTo(rest);
        return rest;
    }

    private void execute(List<Effect> work) {
        List<RaftEffect.Persist> batch = new ArrayList<>();
        for (Effect effect : work) {
            if (effect instanceof Effect.Persist persist) {
                batch.add(persist.work());
            } else {
                flush(batch);
                executeSingle(effect);
            }
        }
        flush(batch);
    }

    private void flush(List<RaftEffect.Persist> batch) {
        if (batch.isEmpty() || failed) {
            return;
        }
        List<RaftEffect.Persist> together = List.copyOf(batch);
        batch.clear();
        if (retryWhileStalled(() -> log.persist(together))) {
            mailbox.result(new Input.Persisted(together.get(together.size() - 1).sequence()));
        }
    }

    private void executeSingle(Effect effect) {
        if (effect instanceof Effect.PersistSnapshot install && !failed) {
            if (retryWhileStalled(() -> log.installSnapshot(install.work()))) {
                mailbox.result(new Input.Persisted(install.work().sequence()));
            }
        } else if (effect instanceof Effect.JoinedCluster joined && !failed) {
            retryWhileStalled(() -> identity.joined(joined.clusterId()));
        } else if (effect instanceof Effect.NewEpoch begun && !failed) {
            if (retryWhileStalled(() -> begin(begun.epoch()))) {
                mailbox.result(new Input.EpochBegun(begun.epoch()));
            }
        } else if (effect instanceof Effect.FormCluster form && !failed) {
            retryWhileStalled(() -> formCluster(form));
        } else if (effect instanceof Effect.StoreLineage store && !failed) {
            retryWhileStalled(() -> identity.storeLineage(store.lineage()));
        } else if (effect instanceof Effect.MarkOutdated old && !failed) {
            retryWhileStalled(() -> identity.outdated(old.message()));
        } else if (effect instanceof Effect.StorePromise
                || effect instanceof Effect.Bootstrap
                || effect instanceof Effect.ChangeNodeId) {
            executeJoin(effect);
        } else if (effect instanceof Effect.SaveSnapshot save) {
            save(save);
        } else if (effect instanceof Effect.EncodeSnapshot wanted) {
            encode(wanted);
        } else if (effect instanceof Effect.SendSnapshotChunk send) {
            send(send.work());
        } else if (effect instanceof Effect.TrimLog trim && !failed) {
            trim(trim.throughIndex());
        }
    }

    /** Executes an effect that belongs to joining or bootstrapping a cluster. */
    private void executeJoin(Effect effect) {
        if (failed) {
            return;
        }
        if (effect instanceof Effect.StorePromise promise) {
            retryWhileStalled(() -> {
                identity.storePromise(promise.promise());
                mailbox.result(new Input.PromiseStored(promise.number()));
            });
        } else if (effect instanceof Effect.Bootstrap found) {
            retryWhileStalled(() ->
                    mailbox.result(new Input.Bootstrapped(found.clusterId(), identity.bootstrap(found.clusterId()))));
        } else if (effect instanceof Effect.ChangeNodeId adopt) {
            retryWhileStalled(() -> {
                identity.changeNodeId(adopt.reserved());
                mailbox.result(new Input.NodeIdChanged(adopt.reserved()));
            });
        }
    }

    /**
     * Runs a disk operation, and retries it as long as the log is only stalled, usually for lack of disk space. Returns
     * true if the operation has succeeded.
     */
    private boolean retryWhileStalled(Runnable work) {
        boolean stalled = false;
        while (true) {
            try {
                work.run();
                if (stalled) {
                    mailbox.result(new Input.PersistResumed());
                }
                return true;
            } catch (LogStalledException e) {
                if (!stalled) {
                    stalled = true;
                    LOG.debug("the log waits for its disk", e); // debug only, because the loop reports the stall
                    mailbox.result(new Input.PersistStalled(String.valueOf(e.getMessage())));
                }
                if (isStoppedWithin(RETRY_DELAY)) {
                    failed = true; // Giving up is safe, because the write has not been acknowledged.
                    return false;
                }
            } catch (Throwable e) {
                // Fail the log on any error, including an OutOfMemoryError, because files may be partially written.
                fail(e);
                return false;
            }
        }
    }

    private boolean isStoppedWithin(Duration time) {
        try {
            return stop.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void begin(Epoch epoch) {
        closeLog();
        log = identity.startEpoch(epoch);
    }

    private void formCluster(Effect.FormCluster form) {
        closeLog();
        log = identity.formCluster(form);
        mailbox.result(new Input.ClusterFormed(form.cluster(), log.recovered()));
    }

    private void encode(Effect.EncodeSnapshot wanted) {
        try {
            mailbox.result(
                    new Input.SnapshotEncoded(wanted.meta(), wanted.data().get()));
        } catch (Throwable e) { // Only log the failure, such as a lack of memory, because the request will be repeated.
            LOG.warn("node={} the snapshot for the database failed: {}", node, e.toString());
        }
    }

    private void save(Effect.SaveSnapshot save) {
        SnapshotMeta meta = save.meta();
        try {
            log.saveSnapshot(meta, save.data().get());
            mailbox.result(new Input.SnapshotSaved(meta));
        } catch (Throwable e) {
            // Only report the failure, such as a lack of memory, because the log works without a snapshot.
            LOG.warn("node={} snapshot index={} failed: {}", node, meta.index(), e.toString());
            mailbox.result(new Input.SnapshotFailed(reason(e)));
        }
    }

    private void send(RaftEffect.SendSnapshotChunk wanted) {
        try {
            log.readSnapshot(wanted.meta(), wanted.offset(), wanted.maxBytes())
                    .ifPresent(chunk -> chunks.send(wanted, chunk.totalBytes(), chunk.data()));
        } catch (Throwable e) { // only log the failure, because the receiver requests the chunk again
            LOG.warn(
                    "node={} snapshot index={} cannot be read: {}",
                    node,
                    wanted.meta().index(),
                    e.toString());
        }
    }

    private void trim(long through) {
        try {
            log.trim(through);
        } catch (Throwable e) { // only log the failure, because trimming is retried with the next snapshot
            LOG.warn("node={} trimming the log through index={} failed: {}", node, through, e.toString());
        }
    }

    private void fail(Throwable e) {
        failed = true;
        mailbox.result(new Input.PersistFailed(reason(e)));
        LOG.debug("the log cannot be written", e); // debug only, because the loop reports the failure
    }

    /**
     * Returns the text for a failure. It includes the class name of an {@link Error}, whose message alone says too
     * little.
     */
    private static String reason(Throwable e) {
        return e instanceof Error ? e.toString() : String.valueOf(e.getMessage());
    }

    private void closeLog() {
        try {
            log.close();
        } catch (IOException e) {
            LOG.warn("node={} closing the log failed: {}", node, e.toString());
        }
    }

    /**
     * Returns a future that completes when the last write has finished and the log is closed, which may be long after
     * {@link #close} has stopped waiting.
     */
    public CompletableFuture<Void> closed() {
        return closed;
    }

    /**
     * Writes the queued effects, stops the thread and closes the log. Waits a limited time for these steps. Idempotent.
     *
     * <p>If a write hangs, it is not aborted, and the data directory stays locked until the write returns. Otherwise
     * another process could open the directory while the write is still running.
     */
    @Override
    public void close() {
        stopping = true;
        stop.countDown();
        if (thread.getState() == Thread.State.NEW) {
            closeLog();
            closed.complete(null);
            return;
        }
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT);
        if (!closed.isDone()) {
            LOG.warn(
                    "node={} the disk of the log does not respond; the data directory stays locked until it does",
                    node);
        }
    }
}
