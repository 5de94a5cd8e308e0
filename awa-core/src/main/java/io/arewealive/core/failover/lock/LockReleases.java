package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Releases the locks that no caller on this node holds any longer, and repeats that until the cluster has confirmed it. Thread-safe. */
final class LockReleases {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
    private static final long MIN_LEASE_NANOS = KvWrite.MIN_LEASE.toNanos();

    private final ControllerContext context;
    private final Runnable wake;
    private final Set<Release> open = ConcurrentHashMap.newKeySet();

    /** The open releases without a pending write. They are retried in order, so that a simulation can be replayed from its seed. */
    private final Set<Release> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

    /** When to close the locks that are kept for less than the shortest lease. */
    private final Map<HeldLock, Long> delayed = new ConcurrentHashMap<>();

    /** @param wake requests a call of {@link #tick} */
    LockReleases(ControllerContext context, Runnable wake) {
        this.context = context;
        this.wake = wake;
    }

    /** Lets a lease end at this time, and returns immediately. The caller no longer writes to it. */
    void add(LockLease lease, long endNanos) {
        if (!lease.isGone()) {
            var release = new Release(lease, endNanos);
            open.add(release);
            release.write();
        }
    }

    void closeAt(HeldLock lock, long nanos) {
        delayed.put(lock, nanos);
        wake.run();
    }

    /** Returns what completes when the open releases of a lock are confirmed. */
    CompletableFuture<?> of(String name) {
        return CompletableFuture.allOf(open.stream()
                .filter(release -> release.lease.name().equals(name))
                .map(release -> release.confirmed)
                .toArray(CompletableFuture<?>[]::new));
    }

    boolean isEmpty() {
        return delayed.isEmpty() && open.isEmpty();
    }

    /** Sends the writes that are due. Returns when to call this again. */
    long tick(long nowNanos) {
        delayed.forEach((lock, nanos) -> {
            if (nowNanos - nanos >= 0) {
                lock.close();
                delayed.remove(lock);
            }
        });
        if (context.hasQuorum()) {
            for (Release release : List.copyOf(waiting)) {
                if (nowNanos - release.retryNanos >= 0 && waiting.remove(release)) {
                    release.write();
                }
            }
        }
        return delayed.values().stream().reduce(waiting.isEmpty() ? Long.MAX_VALUE : nowNanos + RETRY_NANOS, Math::min);
    }

    /** Reports the locks that a closing node leaves behind. */
    void abandonAll() {
        open.stream().map(release -> release.lease.name()).distinct().forEach(this::reportAbandoned);
    }

    private void reportAbandoned(String name) {
        LOG.warn(
                "node={} lock {} may stay locked until it expires, because the cluster has not confirmed its release",
                context.snapshot().get().status().viewer(),
                name);
    }

    private long nowNanos() {
        return context.nanos().getAsLong();
    }

    /** Has at most one pending write. */
    private final class Release {
        private final LockLease lease;
        private final long endNanos;
        private final CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        private volatile long retryNanos;
        private volatile boolean wasLate;

        Release(LockLease lease, long endNanos) {
            this.lease = lease;
            this.endNanos = endNanos;
        }

        void write() {
            long sentNanos = nowNanos();
            if (lease.isInDoubt()) {
                lease.resolve(outcome -> continueAt(lease.isInDoubt() ? nowNanos() + RETRY_NANOS : sentNanos));
            } else if (endNanos - sentNanos <= 0) {
                lease.revoke(outcome -> continueAt(nowNanos() + RETRY_NANOS));
            } else {
                // Leases count whole milliseconds, and this one must not end early.
                long millis = (Math.max(MIN_LEASE_NANOS, endNanos - sentNanos) + 999_999) / 1_000_000;
                lease.keepFor(Duration.ofMillis(millis), outcome -> replaced(outcome, sentNanos));
            }
        }

        /** A lease counts from when it is applied, so one that was applied late is replaced once more. */
        private void replaced(Outcome outcome, long sentNanos) {
            if (outcome.isDone() && (wasLate || nowNanos() - sentNanos < MIN_LEASE_NANOS)) {
                end();
            } else {
                wasLate |= outcome.isDone();
                continueAt(outcome instanceof Outcome.Refused ? endNanos : nowNanos() + RETRY_NANOS);
            }
        }

        private void continueAt(long nanos) {
            if (lease.isGone()) {
                end();
            } else if (waiting.size() >= KvState.MAX_LEASES) {
                reportAbandoned(lease.name());
                end();
            } else {
                retryNanos = nanos;
                waiting.add(this);
                wake.run();
            }
        }

        private void end() {
            open.remove(this);
            confirmed.complete(true);
        }
    }
}
