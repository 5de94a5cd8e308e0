package io.arewealive.core.network.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the CPU time spent on peers that are not cluster members: 20% of one core for all such peers together, and 5%
 * of one core for a single peer. Members are not limited. Thread-safe.
 *
 * <p>Costs are estimates in microseconds of CPU time. A peer can save up its unused share for at most one second. When
 * a peer has used up its share, this node delays the work for the peer, which also slows down the peer's side of the
 * connection.
 */
final class NonMemberLimits {

    /** The interval at which the shares are renewed. */
    static final int PERIOD_MILLIS = 100;

    private static final int TOTAL_SHARE = 20_000;
    private static final int SHARE_PER_PEER = 5_000;
    private static final int ACCUMULATED_PERIODS = 10;
    private static final int MAX_WAIT_PERIODS = 20;

    private final Consumer<Runnable> afterPeriod;
    private final Map<Object, Integer> costOf = new HashMap<>();
    private int cost;
    private boolean renewing;

    /**
     * Creates limits with nothing spent yet.
     *
     * @param afterPeriod runs a task after {@link #PERIOD_MILLIS}; used only while there are recorded costs
     */
    NonMemberLimits(Consumer<Runnable> afterPeriod) {
        this.afterPeriod = afterPeriod;
    }

    /** Records a cost if the peer's share has not been used up. Returns whether it was recorded. */
    synchronized boolean spend(Object peer, int micros) {
        if (hasShare(peer)) {
            cost += micros;
            costOf.merge(peer, micros, Integer::sum);
            if (!renewing) {
                renewing = true;
                afterPeriod.accept(this::renew);
            }
            return true;
        }
        return false;
    }

    /** Refunds the cost of a peer that has proved to be trusted. */
    synchronized void refund(Object peer, int micros) {
        cost = Math.max(0, cost - micros);
        costOf.computeIfPresent(peer, (unused, each) -> each > micros ? each - micros : null);
        notifyAll();
    }

    /**
     * Waits up to two seconds until the peer has CPU time available, and records the cost. After the timeout, returns
     * without recording the cost.
     */
    synchronized void await(Object peer, int micros) throws InterruptedException {
        for (int i = 0; i < MAX_WAIT_PERIODS && !spend(peer, micros); i++) {
            wait(PERIOD_MILLIS);
        }
    }

    private boolean hasShare(Object peer) {
        return cost < TOTAL_SHARE * ACCUMULATED_PERIODS
                && costOf.getOrDefault(peer, 0) < SHARE_PER_PEER * ACCUMULATED_PERIODS;
    }

    private synchronized void renew() {
        cost = Math.max(0, cost - TOTAL_SHARE);
        costOf.replaceAll((peer, each) -> each - SHARE_PER_PEER);
        costOf.values().removeIf(each -> each <= 0);
        notifyAll();
        renewing = cost > 0 || !costOf.isEmpty();
        if (renewing) {
            afterPeriod.accept(this::renew);
        }
    }
}
