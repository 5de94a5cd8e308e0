package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.failover.LeaderTask;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Optional;

/** A task under a lock, which the thread of the controller renews meanwhile. Thread-safe. */
public final class LockedTask {

    private final ControllerContext context;
    private final String name;
    private final long token;
    private final long requestedNanos;
    private final RenewedLease lease;
    private final Thread caller = Thread.currentThread();
    private final int earlierInterruptions = Threads.interruptions() - (caller.isInterrupted() ? 1 : 0);
    private boolean isLost;
    private boolean hasEnded;

    /** Called on the thread that runs the task. */
    LockedTask(ControllerContext context, String name, long token, long requestedNanos, Duration atMost) {
        this.context = context;
        this.name = name;
        this.token = token;
        this.requestedNanos = requestedNanos;
        this.lease = RenewedLease.granted(requestedNanos, RenewedLease.Margins.ofLock(atMost));
    }

    void run(LeaderTask task) throws Exception {
        boolean wasLost;
        try {
            task.run(token);
        } finally {
            wasLost = end();
        }
        if (wasLost) {
            throw new InterruptedException("the lock " + name + " was lost while its task was running");
        }
    }

    /** Returns whether the lock was lost. The caller receives an exception then, and its thread remains interrupted only if its leadership or run has ended, too. */
    private synchronized boolean end() {
        hasEnded = true;
        if (isLost) {
            Threads.clearInterrupt();
            if (Threads.interruptions() - earlierInterruptions > 1) {
                caller.interrupt();
            }
        }
        return isLost;
    }

    /** Renews the lock or interrupts the task if that is due. Returns when to call this again. */
    synchronized long tick(long nowNanos, LeaseLosses.Listener losses) {
        if (!isLost && !hasEnded) {
            lease.expiredSince(nowNanos).ifPresent(nanos -> losses.expired(name, nanos));
        }
        if (!lease.isHeld(nowNanos)
                || context.snapshot().get().keys().freshness().isLeaseLost(requestedNanos)) {
            interrupt();
        }
        if (lease.isRenewalDue(nowNanos)) {
            RenewedLease.Ticket ticket = lease.requestSent(nowNanos);
            context.write(new KvWrite.Renew(token), LockLease.WRITE_TIMEOUT, outcome -> answered(ticket, outcome));
        }
        return lease.deadlineNanos(nowNanos);
    }

    private synchronized void answered(RenewedLease.Ticket ticket, Outcome outcome) {
        lease.answered(ticket, outcome);
        if (lease.isGone()) {
            interrupt();
        }
    }

    /** Returns the name of the lock while the task runs, unless it has caused the shutdown of its node. */
    synchronized Optional<String> unfinished() {
        return Optional.of(name).filter(any -> !hasEnded && !Threads.isWaitingForShutdown(caller));
    }

    synchronized void interrupt() {
        if (!isLost && !hasEnded) {
            isLost = true;
            caller.interrupt();
        }
    }
}
