package io.arewealive.failover;

import java.util.Optional;

/** The result of an attempt to acquire a lock: {@link Acquired}, {@link LockedElsewhere} or {@link Unavailable}. */
public sealed interface LockAttempt {

    /** Returns the lock if it was acquired. */
    default Optional<ClusterLock> acquired() {
        return this instanceof Acquired acquired ? Optional.of(acquired.lock()) : Optional.empty();
    }

    /**
     * The caller has acquired the lock.
     *
     * @param lock the lock
     */
    record Acquired(ClusterLock lock) implements LockAttempt {}

    /** Another caller holds the lock, on this node or on another one. */
    record LockedElsewhere() implements LockAttempt {}

    /**
     * The cluster could not decide, usually because this node has no quorum. Do not assume that another node is doing
     * the work.
     *
     * @param message the reason, which is also logged as a warning
     */
    record Unavailable(String message) implements LockAttempt {}
}
