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

/** A lock as its holder sees it: until when it counts as held. Thread-safe. */
final class HeldLock implements ClusterLock {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);

    private final ControllerContext context;
    private final CallerWaits waits;
    private final LockLease lease;
    private final LockReleases releases;
    private final long requestedNanos;

    /** Held during an extension, for which a close does not wait. */
    private final Object extension = new Object();

    /** Replaced after each confirmed request, and not changed once other threads can see it. */
    private volatile RenewedLease term;

    /** Present once the lock is closed. */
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

    /** Requests the lock. It may be used only after this has succeeded; otherwise it is closed. */
    void acquire(Duration atMost, List<KvWrite> others, Duration timeout, Consumer<Outcome> then) {
        lease.grant(atMost, others, timeout, outcome -> {
            if (!answered(requestedNanos, atMost, outcome)) {
                close();
            }
            then.accept(outcome);
        });
    }

    /** Renews a lock whose grant has taken a fifth of its time or more, as during an election. Returns whether the caller can use it. */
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
            // A shorter lease with an unknown outcome could end while this node relies on the previous one.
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

    /** Throws {@link IllegalArgumentException} if no lock can last this long. */
    static Duration requireTime(Duration time) {
        return new KvWrite.Grant(time).timeToLive();
    }

    /** Returns whether a request for this time is confirmed. The former term applies otherwise. */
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
