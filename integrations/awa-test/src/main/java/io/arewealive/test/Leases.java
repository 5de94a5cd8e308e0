package io.arewealive.test;

import io.arewealive.kv.KvKeys;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** The leases of keys and locks, and their expiry. Callers hold the node's monitor. */
final class Leases {

    private final NodeContext node;
    private final Map<Long, Lease> active = new TreeMap<>();
    private final Map<Long, ManualClock.Timer> timers = new HashMap<>();

    record Lease(long number, Duration timeToLive, String owner, LongConsumer onExpiry) {}

    Leases(NodeContext node) {
        this.node = node;
    }

    /** Returns the number of the new lease. */
    long grant(Duration timeToLive, String owner, LongConsumer onExpiry) {
        long number = node.nextToken();
        active.put(number, new Lease(number, timeToLive, owner, onExpiry));
        renew(number);
        return number;
    }

    void renew(long number) {
        cancelTimer(number);
        Lease lease = active.get(number);
        if (lease != null) {
            timers.put(number, node.clock.at(node.clock.instant().plus(lease.timeToLive()), () -> expire(lease)));
        }
    }

    /** After a period without a quorum, ends the locks whose time is over, and gives each other lease its full time again. */
    void resume() {
        for (Lease lease : List.copyOf(active.values())) {
            ManualClock.Timer timer = timers.get(lease.number());
            if (!KvKeys.isOwnAuthor(lease.owner())) {
                renew(lease.number());
            } else if (timer != null && !timer.time().isAfter(node.clock.instant())) {
                expire(lease);
            }
        }
    }

    void end(long number) {
        cancelTimer(number);
        active.remove(number);
    }

    boolean isActive(long number) {
        return active.containsKey(number);
    }

    Collection<Lease> all() {
        return active.values();
    }

    private void expire(Lease lease) {
        if (node.hasQuorum()) {
            end(lease.number());
            lease.onExpiry().accept(lease.number());
        }
    }

    void cancelTimer(long number) {
        ManualClock.Timer timer = timers.remove(number);
        if (timer != null) {
            node.clock.cancel(timer);
        }
    }
}
