package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when this node sends to one receiver from one {@link Backlog}. Not thread-safe.
 *
 * <p>No node holds a lease for this, because a duplicate is better than a missed message. The nodes that have the receiver are ranked, and each
 * waits the longer the further back it is. For example, the second one sends if the stored position has not advanced for 15 s, whether the first
 * one hangs or cannot reach the receiver.
 */
public final class Delivery {
    private static final long STANDBY_NANOS = Duration.ofSeconds(15).toNanos();
    private static final int MAX_SENDERS = 3;

    private Optional<Position> position = Optional.empty();
    private Optional<Position> stored = Optional.empty();
    private OptionalLong waitsSinceNanos = OptionalLong.empty();
    private Instant waitsSince = Instant.EPOCH;

    /** A notice, and the position after it. */
    public record Step(Notice notice, Position next) {}

    /** Takes the position that the cluster has stored. This node is ahead of it until its own write has been applied. */
    void follow(Position now, Backlog backlog) {
        if (!stored.equals(Optional.of(now))) {
            stored = Optional.of(now);
            waitsSinceNanos = OptionalLong.empty();
        }
        Position end = backlog.end();
        boolean isAhead = position.filter(own -> own.epoch() == end.epoch() && own.number() <= end.number())
                .filter(own -> now.epoch() != end.epoch() || own.number() > now.number() || now.number() > end.number())
                .isPresent();
        if (!isAhead) {
            position = stored;
        }
    }

    /** Returns the position to store, if the cluster lacks it. */
    Optional<Position> unstored(Position now) {
        return position.filter(own -> !own.equals(now) && stored.equals(Optional.of(now)));
    }

    boolean isPending(Backlog backlog) {
        return position.filter(backlog::isPending).isPresent();
    }

    /**
     * Returns what to send now, if anything.
     *
     * @param rank the number of online nodes with this receiver that come before this one
     * @param allowance how many messages may be sent now; at least 1
     */
    Optional<Step> next(Backlog backlog, int rank, long allowance, long nowNanos, Instant now) {
        if (!isPending(backlog)) {
            waitsSinceNanos = OptionalLong.empty();
            return Optional.empty();
        }
        if (waitsSinceNanos.isEmpty()) {
            waitsSinceNanos = OptionalLong.of(nowNanos);
            waitsSince = now;
        }
        if (rank >= MAX_SENDERS || nowNanos - waitsSinceNanos.getAsLong() < rank * STANDBY_NANOS) {
            return Optional.empty();
        }
        Optional<Step> step = backlog.next(position.orElseThrow(), allowance, waitsSince, now);
        if (step.isEmpty()) {
            position = Optional.of(backlog.end());
        }
        return step;
    }

    /** Records that the receiver has accepted the notice of a step. */
    void delivered(Step step) {
        position = Optional.of(step.next());
        waitsSinceNanos = OptionalLong.empty();
    }
}
