package io.arewealive.test;

import io.arewealive.core.consensus.CommandAttempts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that the parts of an in-memory node share. The monitor of this object guards the state of all parts.
 * Application code never runs while the monitor is held: a change queues its notifications, and the thread that made
 * the change delivers them afterward, one at a time.
 */
final class NodeContext {

    final ManualClock clock;
    final CommandAttempts attempts = new CommandAttempts();

    private final Queue<Runnable> notifications = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();
    private @Nullable Thread deliveringThread;
    private @Nullable Instant quorumLostAt;
    private boolean isClosed;
    private long lastToken;

    NodeContext(Instant start) {
        this.clock = new ManualClock(start);
    }

    /** Makes a change while holding the monitor, and then delivers the resulting notifications. */
    <T> T compute(Supplier<T> change) {
        T result;
        synchronized (this) {
            result = change.get();
            notifyAll();
        }
        deliver();
        return result;
    }

    /** Like {@link #compute}, but without a result. */
    void change(Runnable change) {
        compute(() -> {
            change.run();
            return true;
        });
    }

    synchronized <T> T read(Supplier<T> query) {
        return query.get();
    }

    /** Waits in real time until the condition is met. Returns false if the timeout expires first. */
    synchronized boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        while (!condition.getAsBoolean()) {
            long remainingNanos = deadlineNanos - System.nanoTime();
            if (remainingNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
        }
        return true;
    }

    /** Queues a call to an application listener. */
    synchronized void notifyLater(Runnable call) {
        notifications.add(call);
    }

    /** Returns true if no other thread has notifications left to deliver. */
    synchronized boolean isDelivered() {
        return deliveringThread == null ? notifications.isEmpty() : deliveringThread.equals(Thread.currentThread());
    }

    private void deliver() {
        for (Runnable call = beginDelivery(); call != null; call = beginDelivery()) {
            try {
                call.run();
            } catch (Throwable e) {
                failed("a listener", e);
            } finally {
                endDelivery();
            }
        }
    }

    private synchronized @Nullable Runnable beginDelivery() {
        if (deliveringThread != null || notifications.isEmpty()) {
            return null;
        }
        deliveringThread = Thread.currentThread();
        return notifications.remove();
    }

    private synchronized void endDelivery() {
        deliveringThread = null;
        notifyAll();
    }

    /** Records and logs an exception from application code. */
    void failed(String what, Throwable failure) {
        System.getLogger("io.arewealive").log(System.Logger.Level.ERROR, what + " failed", failure);
        synchronized (this) {
            failures.add(failure);
        }
    }

    synchronized List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** Returns a new fencing token. Leases, locks and leaderships share one sequence, as in a cluster. */
    synchronized long nextToken() {
        return ++lastToken;
    }

    synchronized void tokenGranted(long token) {
        lastToken = Math.max(lastToken, token);
    }

    synchronized long lastToken() {
        return lastToken;
    }

    synchronized boolean hasQuorum() {
        return quorumLostAt == null && !isClosed;
    }

    synchronized void setQuorum(boolean quorum) {
        quorumLostAt = quorum ? null : clock.instant();
    }

    synchronized Duration timeWithoutQuorum() {
        return quorumLostAt == null ? Duration.ZERO : Duration.between(quorumLostAt, clock.instant());
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("this node is closed");
        }
    }

    synchronized void close() {
        isClosed = true;
    }
}
