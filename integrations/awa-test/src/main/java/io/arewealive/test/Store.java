package io.arewealive.test;

import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Wraps the key-value state of a real node, and expires its leases by the manual clock. Callers must hold the node's
 * monitor.
 */
final class Store {
    /** The default of {@code awa.kv.max-bytes}. */
    static final long MAX_BYTES = 16 << 20;

    private final NodeContext node;
    private final Consumer<KvChange> changes;
    private final KvState state = new KvState();
    private final Map<Long, ManualClock.Timer> timers = new TreeMap<>();

    /** The action that releases each lock when its lease expires, by lease id. */
    private final Map<Long, Runnable> locks = new HashMap<>();

    Store(NodeContext node, Consumer<KvChange> changes) {
        this.node = node;
        this.changes = changes;
    }

    KvView view() {
        return state;
    }

    /** Applies a write atomically. */
    CommandResult apply(KvWrite write, String author) {
        state.startTokensAfter(node.lastToken());
        CommandResult result = state.apply(write, context(author));
        node.tokenGranted(state.totals().lastLease());
        if (timers.size() > state.totals().leases()) {
            List.copyOf(timers.keySet()).stream()
                    .filter(lease -> !isActive(lease))
                    .forEach(this::cancelTimer);
        }
        return result;
    }

    /** Grants the lease for a lock, and returns the lease id. */
    long grantLock(Duration timeToLive, Runnable onExpiry) {
        CommandResult granted = apply(new KvWrite.Grant(timeToLive), KvKeys.ownAuthor(InMemoryAwa.NODE));
        if (!granted.isDone()) {
            throw new IllegalStateException(granted.message());
        }
        locks.put(granted.lease(), onExpiry);
        return granted.lease();
    }

    void revokeLock(long lease) {
        if (locks.remove(lease) != null) {
            apply(new KvWrite.Revoke(lease), KvKeys.ownAuthor(InMemoryAwa.NODE));
        }
    }

    boolean isActive(long lease) {
        return state.term(lease).isPresent();
    }

    /** Starts or restarts the expiry timer of a lease with the lease's full duration. */
    void startTimer(long lease) {
        cancelTimer(lease);
        state.term(lease)
                .ifPresent(term -> timers.put(
                        lease, node.clock.at(node.clock.instant().plusMillis(term.millis()), () -> expire(lease))));
    }

    void cancelTimer(long lease) {
        ManualClock.Timer timer = timers.remove(lease);
        if (timer != null) {
            node.clock.cancel(timer);
        }
    }

    /**
     * Called when the quorum returns. Expires the locks that are overdue. Every lease that does not belong to a lock
     * starts again with its full duration.
     */
    void resume() {
        new TreeMap<>(timers).forEach((lease, timer) -> {
            if (!locks.containsKey(lease)) {
                startTimer(lease);
            } else if (!timer.time().isAfter(node.clock.instant())) {
                expire(lease);
            }
        });
    }

    private void expire(long lease) {
        if (node.hasQuorum()) {
            cancelTimer(lease);
            state.term(lease).ifPresent(term -> state.expire(lease, term.renewals(), context("")));
            Runnable onExpiry = locks.remove(lease);
            if (onExpiry != null) {
                onExpiry.run();
            }
        }
    }

    private WriteContext context(String author) {
        return new WriteContext(author, node.clock.millis(), MAX_BYTES, changes, this::startTimer);
    }
}
