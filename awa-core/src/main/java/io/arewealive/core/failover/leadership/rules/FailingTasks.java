package io.arewealive.core.failover.leadership.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the leader tasks that have recently failed on this node and may fail again. A failure is <i>settled</i> once
 * the task's next run, on any node, has had enough time to show that the task works. Settled failures are removed.
 */
final class FailingTasks {

    private static final Duration MIN_PROOF = Duration.ofMinutes(1);

    /**
     * A failure after a run of at least this length counts as an isolated event, not as part of a series.
     * {@link TaskFailures} shows a failure for the same duration.
     */
    private static final Duration LONG_RUN = Duration.ofMinutes(10);

    private final Map<String, Long> settledAtNanos = new HashMap<>();

    /**
     * Records a failure, and computes when it settles. The failure settles after the backoff plus a test period for the
     * next run.
     *
     * <p>The test period is 1.5 times as long as the failed run, and at least a minute. A task that fails every few
     * minutes therefore fails again before its previous failure settles. If the failed run lasted {@link #LONG_RUN} or
     * more, the test period is just a minute.
     *
     * @param pause the backoff before this node competes again
     */
    void add(String name, Duration ranFor, Duration pause, long nowNanos) {
        long proof = ranFor.compareTo(LONG_RUN) < 0 ? ranFor.toNanos() * 3 / 2 : 0;
        settledAtNanos.put(name, nowNanos + pause.toNanos() + Math.max(MIN_PROOF.toNanos(), proof));
    }

    boolean contains(String name) {
        return settledAtNanos.containsKey(name);
    }

    /** Forgets the failures that have settled. Returns when to call this again. */
    long forgetDue(long nowNanos) {
        settledAtNanos.values().removeIf(time -> nowNanos - time >= 0);
        long deadline = Long.MAX_VALUE;
        for (long time : settledAtNanos.values()) {
            deadline = Math.min(deadline, time);
        }
        return deadline;
    }
}
