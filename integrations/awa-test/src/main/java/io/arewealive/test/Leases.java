package io.arewealive.test;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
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

    /** Gives each lease its full time again, as a cluster does after a period without a quorum. */
    void renewAll() {
        active.keySet().forEach(this::renew);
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

    private void cancelTimer(long number) {
        ManualClock.Timer timer = timers.remove(number);
        if (timer != null) {
            node.clock.cancel(timer);
        }
    }
}
