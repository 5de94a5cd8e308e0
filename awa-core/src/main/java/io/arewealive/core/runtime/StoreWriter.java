package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.RejectingExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.core.storage.database.StoreException;
import io.arewealive.core.storage.database.StoreState;
import io.arewealive.core.storage.database.TableStore;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Writes to the database on the thread {@code awa-store}.
 *
 * <p>The loop submits one batch at a time. Readers use the same queue, whose length and waiting time are limited.
 */
public final class StoreWriter implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(StoreWriter.class);
    private static final int MAX_QUEUED = 256;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(10);

    private final String node;
    private final TableStore store;
    private final Mailbox mailbox;
    private final CountDownLatch mayOpen = new CountDownLatch(1);
    private final Supplier<Instant> wallClock;
    private final Supplier<Retention> retention;
    private final ThreadPoolExecutor thread;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private Instant nextExpiry = Instant.MIN;

    /** The limits for the age and the number of stored events. */
    public record Retention(Duration age, int count) {}

    /** Creates a writer that has not opened its database yet. */
    public StoreWriter(
            Threads threads,
            TableStore store,
            Mailbox mailbox,
            Supplier<Instant> wallClock,
            Supplier<Retention> retention) {
        this.node = threads.node();
        this.store = store;
        this.mailbox = mailbox;
        this.wallClock = wallClock;
        this.retention = retention;
        this.thread = new Worker(threads.factory("awa-store-" + node));
    }

    /** A single thread with a bounded queue, which completes the {@code closed} future when it terminates. */
    private final class Worker extends RejectingExecutor {

        Worker(ThreadFactory threads) {
            super(threads, 1, 1, Duration.ZERO, new LinkedBlockingQueue<>(MAX_QUEUED), new AbortPolicy());
        }

        @Override
        protected void terminated() {
            closed.complete(null);
        }
    }

    /**
     * Opens and verifies the database in the background.
     *
     * @param delay how long to wait for {@link #openNow} first, because loading the database's classes slows down the
     *     rest of startup
     */
    public void start(Duration delay) {
        run(() -> {
            try {
                boolean unused = mayOpen.await(delay.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            open();
        });
    }

    /** Opens the database without waiting for the rest of the delay given to {@link #start}. Thread-safe. */
    public void openNow() {
        mayOpen.countDown();
    }

    private void open() {
        try {
            StoreState state = store.open();
            if (state instanceof StoreState.Sound sound) {
                mailbox.result(new Input.StoreOpened(
                        Optional.of(new Input.Stored(sound.lastApplied(), sound.version(), sound.hash())),
                        store.lastEvent(EventStream.CLUSTER),
                        ""));
            } else if (state instanceof StoreState.Damaged damaged) {
                // Log at debug level only, because the loop reports the damage.
                LOG.debug("node={} store damaged={} action=rebuild", node, damaged.what());
                mailbox.result(new Input.StoreOpened(
                        Optional.empty(),
                        0,
                        "the database is damaged and is being rebuilt from the log: " + damaged.what()));
            }
        } catch (Throwable e) {
            LOG.debug("node={} store open failed", node, e); // debug only, because the loop reports the failure
            mailbox.result(new Input.StoreOpened(
                    Optional.empty(),
                    0,
                    ForeignText.masked("the database cannot be opened, everything else continues: " + e.getMessage())));
        }
    }

    /** Writes a batch and sends the result to the mailbox. */
    public void write(Effect.Store effect) {
        StoreBatch batch = effect.batch();
        attempt(
                () -> {
                    store.write(batch);
                    expire();
                },
                new Input.StoreWritten(
                        new Input.Stored(batch.lastApplied(), batch.version(), batch.hash()),
                        effect.clusterEvent(),
                        effect.localEvent()));
    }

    /** Rebuilds the database and sends the result to the mailbox. */
    public void rebuild(Effect.RebuildStore effect) {
        StoreImage image = effect.image();
        attempt(
                () -> store.rebuild(image),
                new Input.StoreWritten(
                        new Input.Stored(image.lastApplied(), image.version(), image.hash()),
                        effect.clusterEvent(),
                        0));
    }

    /** Returns stored events; empty if the database does not respond within {@code most}. Thread-safe. */
    public Optional<List<Event>> events(EventStream stream, long after, int limit, Duration most) {
        openNow();
        try {
            Future<List<Event>> asked = CompletableFuture.supplyAsync(() -> store.events(stream, after, limit), thread);
            return Optional.of(asked.get(most.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            LOG.debug("the database does not answer", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private void attempt(Runnable work, Input whenDone) {
        run(() -> {
            try {
                work.run();
                mailbox.result(whenDone);
            } catch (StoreException e) {
                mailbox.result(
                        new Input.StoreFailed(ForeignText.masked(String.valueOf(e.getMessage())), e.wantsRebuild()));
            } catch (Throwable e) {
                LOG.warn("node={} store failed unexpectedly", node, e);
                mailbox.result(new Input.StoreFailed(ForeignText.masked(e.toString()), true));
            }
        });
    }

    private void expire() {
        Instant now = wallClock.get();
        if (now.isAfter(nextExpiry)) {
            nextExpiry = now.plus(EXPIRY_INTERVAL);
            Retention keep = retention.get();
            store.expireEvents(now.minus(keep.age()), keep.count());
        }
    }

    private void run(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            if (!thread.isShutdown()) {
                mailbox.result(new Input.StoreFailed(
                        "more than " + MAX_QUEUED
                                + " requests are waiting for the database, or no thread can be created for them",
                        false));
            }
        }
    }

    /**
     * Returns a future that completes when the database is closed and the thread has exited, which may be after {@link
     * #close} has stopped waiting.
     */
    public CompletableFuture<Void> closed() {
        return closed;
    }

    /**
     * Closes the database after the current operation, and waits for that for a limited time. The current operation is
     * never interrupted, because a half-opened database would stay open. Idempotent.
     */
    @Override
    public void close() {
        openNow();
        if (!thread.isShutdown()) {
            if (thread.getQueue().remainingCapacity() == 0) {
                // Clear the full queue to make room for the task that closes the database. Nothing is lost: the queued
                // reads have already timed out on the hung database, and a dropped batch is written from the log after
                // a restart.
                thread.getQueue().clear();
            }
            run(store::close);
            thread.shutdown();
        }
        try {
            closed.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.warn(
                    "node={} the SQL store (awa.store) is still busy at shutdown; it closes when its current operation finishes",
                    node);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
