package io.arewealive.test;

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
 * What the parts of an in-memory node share. The monitor of this object guards the state of all of them. Code of the application never
 * runs under it: a change queues its notifications, and the thread that made the change delivers them afterwards, one at a time.
 */
final class NodeContext {

    final ManualClock clock;

    private final Queue<Runnable> notifications = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();
    private @Nullable Thread deliveringThread;
    private @Nullable Instant quorumLostAt;
    private boolean isClosed;
    private long lastToken;

    NodeContext(Instant start) {
        this.clock = new ManualClock(start);
    }

    /** Makes a change under the monitor, and then delivers its notifications. */
    <T> T compute(Supplier<T> change) {
        T result;
        synchronized (this) {
            result = change.get();
            notifyAll();
        }
        deliver();
        return result;
    }

    /** As {@link #compute}, without a result. */
    void change(Runnable change) {
        compute(() -> {
            change.run();
            return true;
        });
    }

    synchronized <T> T read(Supplier<T> query) {
        return query.get();
    }

    /** Waits in real time until the condition is met, and returns whether it is. */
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

    /** Queues a call of a listener of the application. */
    synchronized void notifyLater(Runnable call) {
        notifications.add(call);
    }

    /** Returns whether no other thread has notifications to deliver. */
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

    /** Records and logs what code of the application has thrown. */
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
