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

/** A task that runs under a lock. The rules thread renews the lock while the task is running. Thread-safe. */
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

    /** Creates an instance for the calling thread, which must be the thread that runs the task. */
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

    /**
     * Marks the task as finished, and returns whether the lock was lost.
     *
     * <p>If the lock was lost, clears the thread's interrupt status, because the caller learns of the loss from an
     * exception. The thread may also have been interrupted because its leadership or job run was stopped. In that case,
     * the interrupt status is restored.
     */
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

    /**
     * Renews the lock if a renewal is due, and interrupts the task if the lock is lost. Returns when to call this
     * again.
     */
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

    /** Returns the name of the lock if the task is still running and did not trigger the node's shutdown. */
    synchronized Optional<String> unfinished() {
        return hasEnded || Threads.isWaitingForShutdown(caller) ? Optional.empty() : Optional.of(name);
    }

    synchronized void interrupt() {
        if (!isLost && !hasEnded) {
            isLost = true;
            caller.interrupt();
        }
    }
}
