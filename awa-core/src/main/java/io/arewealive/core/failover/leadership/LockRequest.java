package io.arewealive.core.failover.leadership;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.failover.leadership.LeadershipRecords.LockHolder;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Acquires a lock, at once or by waiting for it. Logs at most one warning for each call. */
record LockRequest(ControllerContext context, String name, Duration atMost) {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

    LockAttempt attempt() {
        return logged(write());
    }

    /**
     * Runs a task under the lock, if it is free.
     *
     * @param renewing renews the lock of a task until the result is closed
     */
    LockAttempt run(LeaderTask task, Function<LockedTask, Registration> renewing) throws Exception {
        long requestedNanos = nowNanos();
        LockAttempt attempt = attempt();
        if (attempt instanceof LockAttempt.Acquired acquired) {
            Registration renewals = () -> {};
            try (ClusterLock lock = acquired.lock()) {
                var locked = new LockedTask(context, name, lock.token(), requestedNanos, atMost);
                if (!lock.isHeld() || !locked.renewIfLate()) {
                    return logged(new LockAttempt.Unavailable("the cluster confirmed it too late for its time"));
                }
                renewals = renewing.apply(locked);
                locked.run(task);
            } finally {
                renewals.close(); // after the release, for which a closing node waits
            }
        }
        return attempt;
    }

    /**
     * Waits for the lock. Callers poll the local copy of the records, and only the first in the queue tries to acquire it.
     *
     * @param requireOpen throws if the node is closed
     */
    LockAttempt await(Duration timeout, Runnable requireOpen) throws InterruptedException {
        long deadlineNanos = nowNanos() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        KvWrite unused = new KvWrite.Grant(atMost); // rejects an invalid time before the wait
        try (var queue = new LockQueue(context, name)) {
            LockAttempt attempt = writeIfFirst(queue);
            while (attempt.acquired().isEmpty() && deadlineNanos - nowNanos() > 0) {
                do {
                    queue.keepPlace();
                    TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NANOS);
                    requireOpen.run();
                } while (!appearsAvailable() && deadlineNanos - nowNanos() > 0);
                attempt = writeIfFirst(queue);
            }
            return logged(attempt);
        }
    }

    /** Without a quorum the queue is unknown, and the write provides the reason. */
    private LockAttempt writeIfFirst(LockQueue queue) {
        return queue.isFirst() || !context.snapshot().get().status().quorum()
                ? write()
                : new LockAttempt.LockedElsewhere();
    }

    private long nowNanos() {
        return context.nanos().getAsLong();
    }

    private boolean appearsAvailable() {
        return context.snapshot().get().status().quorum()
                && context.records().snapshot().revision(LeadershipRecords.LOCKS, name) == 0;
    }

    private LockAttempt write() {
        var status = context.snapshot().get().status();
        KvValue holder = LeadershipRecords.LOCKS.write(new LockHolder(
                status.viewerId(), status.viewer(), context.wall().get()));
        var lock = new HeldLock(context, name, holder);
        var reply = new CompletableFuture<Outcome>();
        lock.acquire(atMost, reply::complete);
        Outcome outcome = reply.join();
        if (outcome.isDone()) {
            return new LockAttempt.Acquired(lock);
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
