package io.arewealive.core.failover.lock;

import io.arewealive.failover.LockAttempt;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Reports the locks that {@code tryLock} did not grant because this node could not join its cluster in time. The caller
 * of {@code tryLock} then wrongly assumes that another instance is doing the work. If the work runs only at startup, it
 * is never retried. Thread-safe.
 */
public final class SkippedLocks {
    private static final int MAX_NAMES = 10;

    /**
     * How long the problem is shown. The time counts from when the node joins, because the cluster cannot raise an
     * alert earlier.
     */
    private static final Duration SHOWN_FOR = Duration.ofMinutes(10);

    private final String node;
    private final BooleanSupplier isJoinOverdue;
    private final LongSupplier nanos;
    private final SortedSet<String> names = new TreeSet<>();
    private long overdueNanos;

    public SkippedLocks(String node, BooleanSupplier isJoinOverdue, LongSupplier nanos) {
        this.node = node;
        this.isJoinOverdue = isJoinOverdue;
        this.nanos = nanos;
    }

    /**
     * Records the result of a {@code tryLock} call. Any result other than {@link LockAttempt.Unavailable} removes the
     * lock from the skipped locks, because the call shows that the application retries the work.
     */
    public synchronized void attempted(String name, LockAttempt attempt) {
        if (!(attempt instanceof LockAttempt.Unavailable)) {
            names.remove(name);
        } else if (isJoinOverdue.getAsBoolean() && names.size() < MAX_NAMES) {
            names.add(name);
            overdueNanos = nanos.getAsLong();
        }
    }

    public synchronized Optional<Problem> problem() {
        if (isJoinOverdue.getAsBoolean()) {
            overdueNanos = nanos.getAsLong();
        } else if (nanos.getAsLong() - overdueNanos >= SHOWN_FOR.toNanos()) {
            names.clear();
        }
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.LOCK_SKIPPED,
                Severity.WARNING,
                "locks of " + node,
                "the work under " + (names.size() == 1 ? "lock " : "locks ") + String.join(", ", names)
                        + " was skipped, because this node had not joined its cluster",
                "check whether another instance did the work; if it runs only at startup, restart this instance"));
    }
}
