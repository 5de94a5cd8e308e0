package io.arewealive.core.failover.leadership.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The writes of the {@link LeadershipRules} whose outcomes are not known yet. */
final class LeadershipWrites {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Above this number of leaderships, renewals and candidate records are batched into shared writes. */
    static final int FEW = 4;

    /**
     * How long after its timeout a write without an outcome counts as lost. The store always answers within the
     * timeout, so the write or its outcome must have been dropped, for example by an {@code OutOfMemoryError}.
     */
    private static final Duration LOST_AFTER = Duration.ofSeconds(30);

    private static final int MAX_PENDING = 32;

    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final Consumer<LeadershipDecision> decisions;
    private long lastNumber;

    /** A write, and when it was sent. */
    record Pending(LeadershipDecision.Write write, long nanos) {}

    LeadershipWrites(Consumer<LeadershipDecision> decisions) {
        this.decisions = decisions;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    void add(LeadershipDecision.Write write, long nowNanos) {
        pending.put(write.number(), new Pending(write, nowNanos));
        decisions.accept(write);
    }

    Optional<Pending> remove(long number) {
        return Optional.ofNullable(pending.remove(number));
    }

    /**
     * Returns true if so many writes are pending that new claims should wait. A claim that is sent now would be
     * confirmed so late that the holder could no longer rely on the lease.
     */
    boolean areMany() {
        return pending.size() >= MAX_PENDING;
    }

    /** Returns the numbers of the writes whose outcomes will never be reported. */
    List<Long> lost(long nowNanos) {
        List<Long> lost = new ArrayList<>();
        for (Pending each : pending.values()) {
            if (nowNanos - each.nanos()
                    > each.write().timeout().plus(LOST_AFTER).toNanos()) {
                lost.add(each.write().number());
            }
        }
        return lost;
    }
}
