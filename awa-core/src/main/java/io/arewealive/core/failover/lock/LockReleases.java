package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Releases the locks that callers on this node have closed, and retries each release until the cluster has confirmed
 * it. Thread-safe.
 */
final class LockReleases {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
    private static final long MIN_LEASE_NANOS = KvWrite.MIN_LEASE.toNanos();

    private final ControllerContext context;
    private final Runnable wake;
    private final Set<Release> open = ConcurrentHashMap.newKeySet();

    /**
     * The releases that the cluster has not confirmed yet and that have no pending write. The set keeps its insertion
     * order, so that retries are deterministic and a simulation can be replayed from its seed.
     */
    private final Set<Release> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

    /**
     * The locks that this node closes after a short delay, each with the time at which to close it. These locks must
     * stay locked for a time that is shorter than the minimum lease duration, so a lease cannot time the delay. The map
     * keeps its insertion order, so that a simulation can be replayed from its seed.
     */
    private final Map<HeldLock, Long> delayed = Collections.synchronizedMap(new LinkedHashMap<>());

    /**
     * Creates an instance without open releases.
     *
     * @param wake requests a call of {@link #tick}
     */
    LockReleases(ControllerContext context, Runnable wake) {
        this.context = context;
        this.wake = wake;
    }

    /**
     * Arranges for a lease to be released at the given time, and returns immediately. The caller must not write to the
     * lease afterwards.
     */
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

    /** Returns a future that completes when the open releases of a lock have been confirmed. */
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
        copyOfDelayed().forEach((lock, nanos) -> {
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
        return copyOfDelayed().values().stream()
                .reduce(waiting.isEmpty() ? Long.MAX_VALUE : nowNanos + RETRY_NANOS, Math::min);
    }

    private Map<HeldLock, Long> copyOfDelayed() {
        synchronized (delayed) {
            return new LinkedHashMap<>(delayed);
        }
    }

    /** Logs a warning for each lock whose release is still unconfirmed when the node closes. */
    void abandonAll() {
        open.stream().map(release -> release.lease.name()).distinct().sorted().forEach(this::reportAbandoned);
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

    /** The release of one lease. It has at most one pending write. */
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
                // Round up, because leases have whole milliseconds and this lease must not expire early.
                long millis = (Math.max(MIN_LEASE_NANOS, endNanos - sentNanos) + 999_999) / 1_000_000;
                lease.keepFor(Duration.ofMillis(millis), outcome -> replaced(outcome, sentNanos));
            }
        }

        /**
         * Handles the outcome of a lease replacement. The store times the new lease from when it applies the write, so
         * the lease lasts too long if the write was applied late. In that case, the replacement is repeated once.
         */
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
