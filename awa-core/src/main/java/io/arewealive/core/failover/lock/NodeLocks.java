package io.arewealive.core.failover.lock;

import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Manages this node's locks: renews the locks of running tasks, and releases closed locks. Thread-safe. */
public final class NodeLocks {

    private final ControllerContext context;
    private final CallerWaits waits;
    private final StartupWait startup;
    private final LeaseLosses.Listener losses;
    private final Runnable wake;
    private final LockReleases releases;
    private final LockTurns turns;

    /**
     * The running tasks. The set keeps the order in which they started, so that a simulation can be replayed from its
     * seed. Iterate over a copy.
     */
    private final Set<LockedTask> tasks = Collections.synchronizedSet(new LinkedHashSet<>());

    private final AtomicLong lastRequest = new AtomicLong();
    private final AtomicInteger pendingWrites = new AtomicInteger();
    private volatile boolean isClosing;

    /**
     * Creates an instance without locks.
     *
     * @param wake requests calls of {@link #tick} and {@link #isDone}
     */
    public NodeLocks(
            ControllerContext node,
            CallerWaits waits,
            StartupWait startup,
            LeaseLosses.Listener losses,
            Runnable wake) {
        this.losses = losses;
        this.waits = waits;
        this.turns = new LockTurns(waits);
        this.startup = startup;
        this.wake = wake;
        this.context = node.withStore((earlier, command, timeout, then) -> {
            pendingWrites.incrementAndGet();
            node.store().submit(earlier, command, timeout, then.andThen(outcome -> written()));
        });
        this.releases = new LockReleases(context, wake);
        node.records().setLockListener(turns::changed);
    }

    private void written() {
        if (pendingWrites.decrementAndGet() == 0 && isClosing) {
            wake.run();
        }
    }

    public LockRequest request(String name, Duration atMost) {
        return new LockRequest(
                context, waits, startup, releases, turns, this::newRequestId, name, HeldLock.requireTime(atMost));
    }

    /** Implements {@link io.arewealive.spi.ApplicationLifecycle#wasLockedWithin}. */
    public boolean wasHeldWithin(String name, Duration period, Duration atLeast) {
        Instant start = context.clusterTime().minus(period);
        return new LockHistory(name, context.records().recentChanges(LockRecords.LOCKS.key(name)))
                .wasHeldSince(start, atLeast);
    }

    private String newRequestId() {
        return context.incarnation() + "." + lastRequest.incrementAndGet();
    }

    /** Keeps renewing a task's lock until the returned registration is closed. */
    public Registration keepRenewing(LockedTask task) {
        tasks.add(task);
        wake.run();
        return () -> {
            tasks.remove(task);
            wake.run();
        };
    }

    /**
     * Wakes waiting callers, sends due releases and renewals, and interrupts tasks that have lost their lock. Must be
     * called after each change of the records, and at the returned time.
     */
    public long tick() {
        turns.update();
        long deadline = releases.tick(context.nanos().getAsLong());
        for (LockedTask task : List.copyOf(tasks)) {
            deadline = Math.min(deadline, task.tick(context.nanos().getAsLong(), losses));
        }
        return deadline;
    }

    /**
     * Returns true if callers are waiting for a lock. {@link #tick} must then also be called after each change of the
     * nodes.
     */
    public boolean hasWaiters() {
        return !turns.isEmpty();
    }

    public void beginClose() {
        isClosing = true;
        turns.close();
        List.copyOf(tasks).forEach(LockedTask::interrupt);
    }

    /** Returns whether a closing node has nothing left to wait for. */
    public boolean isDone() {
        return tasks.isEmpty() && pendingWrites.get() == 0 && (releases.isEmpty() || !context.hasQuorum());
    }

    /** Returns the names of the {@code tryRun} locks whose tasks are still running. */
    public List<String> unfinished() {
        return List.copyOf(tasks).stream()
                .flatMap(task -> task.unfinished().stream())
                .sorted()
                .toList();
    }

    public void endClose() {
        releases.abandonAll();
    }
}
