package io.arewealive.core.runtime.publish;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The most recent key changes, without gaps, for watches: at most 10,000 changes with at most 4 MiB of values. Written
 * by the loop; read by any thread.
 */
public final class KeyHistory {

    private static final int MAX_CHANGES = 10_000;
    private static final long MAX_BYTES = 4 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final @Nullable KvChange[] buffer = new KvChange[MAX_CHANGES];
    private long floor;
    private long last;

    /**
     * The highest revision that the history had reached before any restore. A restore can move the revision back, as
     * happens in a new epoch. Revisions above {@link #last} and up to this value were then rolled back.
     */
    private long revokedUpTo;

    private final AtomicLong restores = new AtomicLong();
    private long bytes;
    private int waiting;
    private boolean closed;
    private volatile Runnable ownKeyListener = () -> {};
    private volatile Consumer<List<KvChange>> lockListener = changes -> {};

    /**
     * Sets a callback for changes of AWA's own keys. The callback runs on the loop thread, and must return immediately.
     *
     * <p>Changes of lock keys do not trigger the callback, because no failover rule reacts to them.
     *
     * <p>The callback also runs once every few thousand revisions, whichever keys have changed. This lets the listener
     * read the history before older changes are dropped from it.
     */
    public void setOwnKeyListener(Runnable call) {
        ownKeyListener = call;
    }

    /** Sets a callback for changes of AWA's lock keys. */
    public void setLockListener(Consumer<List<KvChange>> call) {
        lockListener = call;
    }

    /** Adds the changes of one transaction, so that no reader sees only a part of them. */
    public void addAll(List<KvChange> changes) {
        boolean isRelevant = false;
        boolean isOwn = false;
        lock.lock();
        try {
            for (KvChange change : changes) {
                append(change);
                isRelevant |= isRelevant(change);
                isOwn |= KvKeys.isOwn(change.key());
            }
            signalWaiters();
        } finally {
            lock.unlock();
        }
        if (isRelevant) {
            ownKeyListener.run();
        } else if (isOwn) {
            lockListener.accept(changes);
        }
    }

    /** Adds a change. */
    public void add(KvChange change) {
        addAll(List.of(change));
    }

    private static boolean isRelevant(KvChange change) {
        String key = change.key();
        return change.revision() % (MAX_CHANGES / 4) == 0
                || (KvKeys.isOwn(key)
                        && !key.startsWith(KvKeys.OWN + KvState.LOCKS)
                        && !key.startsWith(KvKeys.OWN + KvState.LOCK_ENDS)
                        && !key.startsWith(KvKeys.OWN + KvState.LOCK_WAITERS));
    }

    private void append(KvChange change) {
        if (change.revision() != last + 1) {
            discardThrough(last);
            floor = change.revision() - 1;
        }
        last = change.revision();
        buffer[indexOf(last)] = change;
        bytes += size(change);
        while (last - floor > MAX_CHANGES - 1 || (bytes > MAX_BYTES && last - floor > 1)) {
            discardThrough(floor + 1);
        }
    }

    /** Records that the keys were restored from a snapshot, so earlier changes are unknown. */
    public void restored(long revision) {
        lock.lock();
        try {
            discardThrough(last);
            revokedUpTo = Math.max(revokedUpTo, last);
            restores.incrementAndGet();
            floor = revision;
            last = revision;
            signalWaiters();
        } finally {
            lock.unlock();
        }
        ownKeyListener.run();
    }

    /**
     * Returns how often the keys were restored. Revisions from before a restore may be used again for other changes.
     */
    public long restores() {
        return restores.get();
    }

    private boolean isUnknown(long revision) {
        return revision < floor || (revision > last && revision <= revokedUpTo);
    }

    private void discardThrough(long revision) {
        for (long each = floor + 1; each <= revision; each++) {
            KvChange gone = buffer[indexOf(each)];
            bytes -= gone == null ? 0 : size(gone);
            buffer[indexOf(each)] = null;
        }
        floor = Math.max(floor, revision);
    }

    private static int indexOf(long revision) {
        return (int) (revision % MAX_CHANGES);
    }

    private static int size(KvChange change) {
        return change.value().map(value -> value.size()).orElse(0);
    }

    private void signalWaiters() {
        if (waiting > 0) {
            changed.signalAll();
        }
    }

    /** Returns the lowest revision that {@link #since} accepts. */
    public long floor() {
        lock.lock();
        try {
            return floor;
        } finally {
            lock.unlock();
        }
    }

    /** Returns all known changes of one key. */
    public List<KvChange> ofKey(String key) {
        lock.lock();
        try {
            return collect(key, floor, MAX_CHANGES).changes().stream()
                    .filter(change -> change.key().equals(key))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the known changes of keys with this prefix that follow the given revision. */
    public KvChanges since(String prefix, long revision, int limit) {
        lock.lock();
        try {
            return isUnknown(revision) ? new KvChanges.Compacted(last, floor) : collect(prefix, revision, limit);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the changes of keys with this prefix that follow the given revision. If there is none, waits up to the
     * given time for the first change.
     */
    public KvChanges since(String prefix, long revision, int limit, Duration wait) throws InterruptedException {
        long left = wait.toNanos();
        long from = revision;
        lock.lock();
        try {
            while (true) {
                if (isUnknown(from)) {
                    return new KvChanges.Compacted(last, floor);
                }
                KvChanges.Changes found = collect(prefix, from, limit);
                if (!found.changes().isEmpty() || left <= 0 || closed) {
                    return found;
                }
                from = found.revision();
                waiting++;
                try {
                    left = changed.awaitNanos(left);
                } finally {
                    waiting--;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private KvChanges.Changes collect(String prefix, long revision, int limit) {
        List<KvChange> found = new ArrayList<>();
        long at = revision;
        while (at < last && found.size() < limit) {
            KvChange change = buffer[indexOf(++at)];
            if (change != null && change.key().startsWith(prefix)) {
                found.add(change);
            }
        }
        return new KvChanges.Changes(at, found);
    }

    /** Wakes all waiting readers, and makes later reads return immediately. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
