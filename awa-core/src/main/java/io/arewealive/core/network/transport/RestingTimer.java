package io.arewealive.core.network.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jgroups.util.ThreadFactory;
import org.jgroups.util.ThreadPool;
import org.jgroups.util.TimeScheduler3;

/**
 * The timer of a channel. While the membership is stable, the timer rests, which means that it runs the periodic tasks
 * of JGroups rarely and all at once. Those tasks (retransmission, discovery and merging) have nothing to do in a stable
 * cluster, and at their normal intervals they would take a sixth of an idle node's CPU time. One-time tasks are never
 * delayed. Thread-safe.
 */
final class RestingTimer extends TimeScheduler3 {

    /** How long periodic tasks keep their own intervals after the last call of {@link #wake}. */
    static final Duration AWAKE = Duration.ofSeconds(10);

    /** The interval of periodic tasks while the timer rests. */
    static final Duration RESTING_INTERVAL = Duration.ofSeconds(4);

    private final LongSupplier nanos;
    private final List<Task> postponed = new ArrayList<>();
    private volatile long wokenNanos;

    /** A periodic task that keeps its own interval even while the timer rests. */
    interface Steady extends Runnable {}

    /** Creates a timer that the transport starts and stops. */
    RestingTimer(ThreadPool pool, ThreadFactory threads, LongSupplier nanos) {
        super(pool, threads, false);
        this.nanos = nanos;
        this.wokenNanos = nanos.getAsLong();
    }

    /**
     * Restores the normal intervals for a while, because the membership is changing or incomplete. Postponed tasks run
     * as soon as they are due.
     */
    void wake() {
        wokenNanos = nanos.getAsLong();
        release();
    }

    @Override
    protected Task add(Task task) {
        boolean mayRest = task instanceof RecurringTask && !(task.getRunnable() instanceof Steady);
        return mayRest && postpone(task) ? task : super.add(task);
    }

    private boolean postpone(Task task) {
        synchronized (postponed) {
            if (nanos.getAsLong() - wokenNanos < AWAKE.toNanos()) {
                return false;
            }
            if (postponed.isEmpty()) {
                Task unused =
                        super.add(new Task(this::release, RESTING_INTERVAL.toNanos(), TimeUnit.NANOSECONDS, false));
            }
            return postponed.add(task);
        }
    }

    private void release() {
        synchronized (postponed) {
            for (Task task : postponed) {
                Task unused = super.add(task);
            }
            postponed.clear();
        }
    }
}
