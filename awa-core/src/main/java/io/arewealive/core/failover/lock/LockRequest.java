package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvWrite;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Acquires a lock, either immediately or by waiting for it. Logs at most one warning for each call. */
public record LockRequest(
        ControllerContext context,
        CallerWaits waits,
        StartupWait startup,
        LockReleases releases,
        LockTurns turns,
        Supplier<String> newId,
        String name,
        Duration atMost) {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long RETRY_NANOS = Duration.ofMillis(20).toNanos();

    public LockAttempt attempt() {
        return logged(write(startup.await(LockLease.WRITE_TIMEOUT), Optional.empty()));
    }

    /**
     * Runs a task under the lock, if the lock is free.
     *
     * @param renewing keeps renewing a task's lock until the returned registration is closed
     */
    public LockAttempt run(LeaderTask task, Function<LockedTask, Registration> renewing) throws Exception {

        LockAttempt attempt = attempt();
        if (attempt instanceof LockAttempt.Acquired acquired && acquired.lock() instanceof HeldLock lock) {
            Registration renewals = () -> {};
            try (lock) {
                var locked = new LockedTask(context, name, lock.token(), lock.confirmedNanos(), atMost);
                renewals = renewing.apply(locked);
                locked.run(task);
            } finally {
                // Close the registration only after the lock's release has begun, so that a closing node waits for the
                // release.
                renewals.close();
            }
        }
        return attempt;
    }

    /**
     * Waits for the lock. Only the first caller in the queue tries to acquire the lock, as soon as the local copy of
     * the records shows that it was released.
     *
     * @param requireOpen throws if the node is closed
     */
    public LockAttempt await(Duration timeout, Runnable requireOpen) throws InterruptedException {
        long deadlineNanos = nowNanos() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));

        try (var queue = new LockQueue(context, waits, name, newId.get())) {
            LockAttempt attempt = writeIfFirst(queue);
            for (boolean isRetry = false;
                    attempt.acquired().isEmpty() && deadlineNanos - nowNanos() > 0;
                    isRetry = true) {
                if (isRetry) {
                    waits.sleep(RETRY_NANOS); // the local copy may be outdated, or the store may refuse all writes
                }
                awaitTurn(queue, deadlineNanos, requireOpen);
                attempt = writeIfFirst(queue);
            }
            return logged(attempt);
        }
    }

    private void awaitTurn(LockQueue queue, long deadlineNanos, Runnable requireOpen) throws InterruptedException {
        BooleanSupplier isTurn = () -> appearsAvailable() && queue.isFirst();
        do {
            queue.keepPlace();
            turns.await(name, queue.place(), isTurn, Math.min(deadlineNanos - nowNanos(), queue.nanosUntilRenewal()));
            requireOpen.run();
        } while (!isTurn.getAsBoolean() && deadlineNanos - nowNanos() > 0);
    }

    /**
     * Tries to acquire the lock if this caller is first in the queue. Without a quorum the queue is unknown, so the
     * write is attempted anyway, and its outcome provides the reason for the failure.
     */
    private LockAttempt writeIfFirst(LockQueue queue) {
        Duration timeout = startup.await(LockLease.WRITE_TIMEOUT);
        return queue.isFirst() || !context.hasQuorum()
                ? write(timeout, Optional.of(queue))
                : new LockAttempt.LockedElsewhere();
    }

    private long nowNanos() {
        return context.nanos().getAsLong();
    }

    private boolean appearsAvailable() {
        return context.hasQuorum() && context.records().snapshot().revision(LockRecords.LOCKS, name) == 0;
    }

    /**
     * Tries to acquire the lock. If this node is still releasing the same lock, the attempt can fail although no one
     * holds the lock. In that case, waits for the release and tries again.
     */
    private LockAttempt write(Duration timeout, Optional<LockQueue> queue) {
        if (startup.isStarting()) {
            return new LockAttempt.Unavailable(
                    "no quorum: this node has not joined a cluster yet; its status names the cause");
        }
        long deadlineNanos = nowNanos() + timeout.toNanos();
        CompletableFuture<?> released = releases.of(name);
        boolean wasReleasing = !released.isDone();
        LockAttempt attempt = writeOnce(timeout, queue);
        if (wasReleasing
                && attempt instanceof LockAttempt.LockedElsewhere
                && waits.completes(released, deadlineNanos - nowNanos())) {
            return writeOnce(Duration.ofNanos(Math.max(RETRY_NANOS, deadlineNanos - nowNanos())), queue);
        }
        return attempt;
    }

    private LockAttempt writeOnce(Duration timeout, Optional<LockQueue> queue) {
        ClusterStatus status = context.snapshot().get().status();
        var holder = new LockRecords.LockHolder(
                status.viewerId(), status.viewer(), context.wall().get(), newId.get(), OptionalLong.empty(), true);
        var lock = new HeldLock(context, waits, new LockLease(context, name, holder), releases, atMost);
        Function<List<KvWrite>, Outcome> acquire =
                others -> waits.outcomeOf(then -> lock.acquire(atMost, others, timeout, then));
        Outcome outcome = queue.map(place -> place.leaveWith(acquire)).orElseGet(() -> acquire.apply(List.of()));
        if (queue.isPresent() && outcome.isRefused(Refusal.LEASE_GONE)) {
            return writeOnce(timeout, Optional.empty()); // the place in the queue has expired
        }
        if (outcome.isDone()) {
            if (lock.renewIfLate(atMost, timeout)) {
                return new LockAttempt.Acquired(lock);
            }
            lock.close();
            return new LockAttempt.Unavailable(
                    "the cluster confirmed the lock too late for the requested lock duration");
        }
        return outcome.isRefused(Refusal.NO_MATCH)
                ? new LockAttempt.LockedElsewhere()
                : new LockAttempt.Unavailable(outcome.explain());
    }

    private LockAttempt logged(LockAttempt attempt) {
        if (attempt instanceof LockAttempt.Unavailable unavailable) {
            String node = context.snapshot().get().status().viewer();
            LOG.warn("node={} lock {} not acquired: {}", node, name, unavailable.message());
        }
        return attempt;
    }
}
