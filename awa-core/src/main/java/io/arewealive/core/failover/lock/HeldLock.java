package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The holder's view of a lock, which tracks until when the lock counts as held. Thread-safe. */
final class HeldLock implements ClusterLock {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);

    private final ControllerContext context;
    private final CallerWaits waits;
    private final LockLease lease;
    private final LockReleases releases;
    private final long requestedNanos;

    /** Serializes extensions. It is a separate monitor, so that closing the lock does not wait for an extension. */
    private final Object extension = new Object();

    /**
     * Tracks until when the holder may rely on the lock. The object is replaced after each confirmed request, and is
     * never modified once other threads can see it.
     */
    private volatile RenewedLease term;

    /** When the lock is to be released; present once the lock is closed. */
    private volatile OptionalLong endNanos = OptionalLong.empty();

    private boolean isExtending;

    HeldLock(ControllerContext context, CallerWaits waits, LockLease lease, LockReleases releases, Duration atMost) {
        this.waits = waits;
        this.context = context;
        this.lease = lease;
        this.releases = releases;
        this.requestedNanos = context.nanos().getAsLong();
        this.term = new RenewedLease(requestedNanos, RenewedLease.Margins.ofLock(atMost));
    }

    /** Requests the lock. This object may be used only after the request has succeeded; otherwise it is closed. */
    void acquire(Duration atMost, List<KvWrite> others, Duration timeout, Consumer<Outcome> then) {
        lease.grant(atMost, others, timeout, outcome -> {
            if (!answered(requestedNanos, atMost, outcome)) {
                close();
            }
            then.accept(outcome);
        });
    }

    /**
     * Renews the lock right away if acquiring it was slow, for example because of a Raft election. The acquisition
     * counts as slow if it took a fifth of the lock duration or more. Returns true if the caller can use the lock.
     */
    boolean renewIfLate(Duration atMost, Duration timeout) {
        long sentNanos = nowNanos();
        if (term.isRenewalDue(sentNanos)) {
            Outcome outcome = waits.outcomeOf(
                    then -> context.write(new KvWrite.Renew(token()), leftOf(timeout, requestedNanos), then));
            return answered(sentNanos, atMost, outcome) && isHeld();
        }
        return isHeld();
    }

    /** Returns when the latest confirmed request was sent. */
    long confirmedNanos() {
        return term.confirmedNanos();
    }

    @Override
    public long token() {
        return lease.token();
    }

    @Override
    public boolean isHeld() {
        return endNanos.isEmpty()
                && !lease.isGone()
                && term.isHeld(nowNanos())
                && !context.snapshot().get().keys().freshness().isLeaseLost(requestedNanos);
    }

    @Override
    public boolean extend(Duration atMost) {
        requireTime(atMost);
        synchronized (extension) {
            long sentNanos = nowNanos();
            // Skip the write if the new lease would not outlast the current lease. Such a write would be unsafe: after
            // an unknown outcome, this node would keep relying on the current lease, although the store may have
            // replaced it with the shorter lease.
            if (term.covers(sentNanos, RenewedLease.Margins.ofLock(atMost)) || !beginExtension()) {
                return isHeld();
            }
            try {
                return replaceLease(atMost, sentNanos) && isHeld();
            } finally {
                endExtension();
            }
        }
    }

    private boolean replaceLease(Duration atMost, long sentNanos) {
        if (lease.isInDoubt()) {
            Outcome earlier = waits.outcomeOf(lease::resolve);
            if (lease.isInDoubt() || lease.isGone()) {
                return notExtended(earlier);
            }
        }

        Outcome outcome =
                waits.outcomeOf(then -> lease.replace(atMost, leftOf(LockLease.WRITE_TIMEOUT, sentNanos), then));
        return answered(sentNanos, atMost, outcome) || notExtended(outcome);
    }

    private Duration leftOf(Duration timeout, long sinceNanos) {
        return Collections.max(List.of(timeout.minusNanos(nowNanos() - sinceNanos), MIN_TIMEOUT));
    }

    private boolean notExtended(Outcome outcome) {
        LOG.warn(
                "node={} lock {} not extended: {}",
                context.snapshot().get().status().viewer(),
                lease.name(),
                outcome.explain());
        return false;
    }

    private synchronized boolean beginExtension() {
        isExtending = isHeld();
        return isExtending;
    }

    private synchronized void endExtension() {
        isExtending = false;
        endNanos.ifPresent(end -> releases.add(lease, end));
    }

    @Override
    public synchronized void closeAfter(Duration time) {
        if (endNanos.isEmpty()) {
            long end = nowNanos()
                    + (time.compareTo(KvWrite.MIN_LEASE) < 0
                            ? 0
                            : requireTime(time).toNanos());
            endNanos = OptionalLong.of(end);
            if (!isExtending) {
                releases.add(lease, end);
            }
        }
    }

    @Override
    public void closeNotBefore(Duration time) {
        if (time.compareTo(Duration.ZERO) <= 0 || time.compareTo(KvWrite.MIN_LEASE) >= 0) {
            closeAfter(time);
        } else {
            releases.closeAt(this, nowNanos() + time.toNanos());
        }
    }

    @Override
    public void close() {
        closeAfter(Duration.ZERO);
    }

    /**
     * Returns the given time if it is a valid lock duration.
     *
     * @throws IllegalArgumentException if no lock can have this duration
     */
    static Duration requireTime(Duration time) {
        return new KvWrite.Grant(time).timeToLive();
    }

    /**
     * Handles the outcome of a lease request, and returns whether the outcome confirms the request. If it does, the
     * lock's duration counts anew from {@code sentNanos}. Otherwise the previous deadline still applies.
     */
    private boolean answered(long sentNanos, Duration atMost, Outcome outcome) {
        var next = new RenewedLease(sentNanos, RenewedLease.Margins.ofLock(atMost));
        next.answered(next.requestSent(sentNanos), outcome);
        if (next.isConfirmed()) {
            term = next;
        }
        return next.isConfirmed();
    }

    private long nowNanos() {
        return context.nanos().getAsLong();
    }
}
