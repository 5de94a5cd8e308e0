package io.arewealive.test;

import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.LockStatus;
import io.arewealive.kv.KvWrite;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The locks of an in-memory node. Callers must hold the node's monitor; the returned objects are thread-safe. */
final class Locks {

    private final NodeContext node;
    private final Store store;
    private final Map<String, Object> holders = new HashMap<>();
    /** The threads of the tasks that hold an automatically renewed lock, by fencing token. */
    private final Map<Long, Thread> tasks = new HashMap<>();

    Locks(NodeContext node, Store store) {
        this.node = node;
        this.store = store;
    }

    LockAttempt attempt(String name, Duration atMost) {
        Duration timeToLive = validated(atMost);
        if (!node.hasQuorum()) {
            return new LockAttempt.Unavailable("no quorum, nothing was written: " + InMemoryAwa.NO_QUORUM);
        }
        if (holders.containsKey(name)) {
            return new LockAttempt.LockedElsewhere();
        }
        var lock = new HeldLock(name, timeToLive);
        holders.put(name, lock);
        return new LockAttempt.Acquired(lock);
    }

    /**
     * Acquires a lock for a task that runs on the calling thread. The lock does not expire until
     * {@link #interruptTasks} is called.
     */
    LockAttempt attemptForTask(String name, Duration atMost) {
        LockAttempt attempt = attempt(name, atMost);
        attempt.acquired().ifPresent(lock -> {
            store.cancelTimer(lock.token());
            tasks.put(lock.token(), Thread.currentThread());
        });
        return attempt;
    }

    /**
     * Unregisters the task on the calling thread. If the task has lost its lock, clears the thread's interrupt status
     * and returns true.
     */
    boolean endTask(ClusterLock lock) {
        boolean wasLost = tasks.remove(lock.token()) == null;
        if (wasLost) {
            boolean unused = Thread.interrupted();
        }
        return wasLost;
    }

    List<LockStatus> list() {
        return new TreeMap<>(holders)
                .entrySet().stream()
                        .map(each -> each.getValue() instanceof HeldLock lock
                                ? new LockStatus(
                                        lock.name, Optional.of(InMemoryAwa.NODE), Optional.of(lock.origin), lock.token)
                                : new LockStatus(each.getKey(), Optional.empty(), Optional.empty(), 0))
                        .toList();
    }

    void interruptTasks() {
        tasks.keySet().forEach(store::startTimer);
        tasks.values().forEach(Thread::interrupt);
        tasks.clear();
    }

    Registration holdElsewhere(String name) {
        var holder = new Object();
        if (holders.putIfAbsent(name, holder) != null) {
            throw new IllegalStateException(
                    "the lock " + name
                            + " is already held, and a lock has only one holder; close it, or advance the clock until it expires");
        }
        return () -> node.change(() -> holders.remove(name, holder));
    }

    /** Checks that a lock duration is within the limits of a lease, and returns it. */
    private static Duration validated(Duration time) {
        return new KvWrite.Grant(time).timeToLive();
    }

    private final class HeldLock implements ClusterLock {

        private final String name;
        private final long token;
        private long lease;
        private final Instant origin = node.clock.instant();
        private RenewedLease term;
        private boolean isClosed;

        HeldLock(String name, Duration atMost) {
            this.name = name;
            this.term = RenewedLease.granted(nanos(), RenewedLease.Margins.ofLock(atMost));
            replaceLease(atMost);
            this.token = lease;
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public boolean isHeld() {
            return node.read(() -> !isClosed && term.isHeld(nanos()));
        }

        @Override
        public boolean extend(Duration atMost) {
            return node.compute(() -> {
                var margins = RenewedLease.Margins.ofLock(validated(atMost));
                if (!isHeld() || term.covers(nanos(), margins)) {
                    return isHeld();
                }
                if (!node.hasQuorum()) {
                    return false;
                }
                replaceLease(atMost);
                term = RenewedLease.granted(nanos(), margins);
                return true;
            });
        }

        @Override
        public void closeAfter(Duration time) {
            node.change(() -> {
                if (!isClosed && node.hasQuorum() && store.isActive(lease)) {
                    release(time);
                }
                isClosed = true;
            });
        }

        @Override
        public void close() {
            closeAfter(Duration.ZERO);
        }

        private void release(Duration delay) {
            if (delay.compareTo(KvWrite.MIN_LEASE) < 0) {
                store.revokeLock(lease);
                holders.remove(name);
            } else {
                replaceLease(validated(delay));
            }
        }

        private void replaceLease(Duration timeToLive) {
            store.revokeLock(lease);
            lease = store.grantLock(timeToLive, () -> holders.remove(name));
        }

        private long nanos() {
            return TimeUnit.NANOSECONDS.convert(Duration.between(origin, node.clock.instant()));
        }
    }
}
