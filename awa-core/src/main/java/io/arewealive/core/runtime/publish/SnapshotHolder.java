package io.arewealive.core.runtime.publish;

import io.arewealive.core.consensus.step.NodeSnapshot;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Holds the latest snapshot of the node for all threads. Reading never blocks. */
public final class SnapshotHolder {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Consumer<NodeSnapshot> onChange;
    private final LongSupplier nanos;
    private volatile Published published;

    private record Published(NodeSnapshot snapshot, long atNanos) {}

    /**
     * Creates a holder with an initial snapshot.
     *
     * @param nanos the monotonic clock
     * @param onChange called with every new snapshot on the thread of the loop; must return immediately
     */
    public SnapshotHolder(NodeSnapshot first, LongSupplier nanos, Consumer<NodeSnapshot> onChange) {
        this.nanos = nanos;
        this.published = new Published(first, nanos.getAsLong());
        this.onChange = onChange;
    }

    /** Returns the latest snapshot. */
    public NodeSnapshot latest() {
        return published.snapshot();
    }

    /** Returns the time since the latest snapshot was published, independent of changes of the wall clock. */
    public Duration age() {
        return Duration.ofNanos(Math.max(0, nanos.getAsLong() - published.atNanos()));
    }

    /** Publishes a new snapshot. Called only by the loop. */
    public void publish(NodeSnapshot next) {
        published = new Published(next, nanos.getAsLong());
        onChange.accept(next);
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits up to the given time until a snapshot satisfies the condition. Returns false on timeout. */
    public boolean await(Predicate<NodeSnapshot> condition, Duration most) throws InterruptedException {
        long left = most.toNanos();
        lock.lock();
        try {
            while (!condition.test(latest())) {
                if (left <= 0) {
                    return false;
                }
                left = changed.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
