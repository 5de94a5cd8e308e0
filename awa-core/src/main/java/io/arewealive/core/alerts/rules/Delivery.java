package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when this node sends entries from one {@link Backlog} to one receiver. Not thread-safe.
 *
 * <p>Several nodes may have the same receiver. No lease selects a single sender, because a duplicate message is better
 * than a missed message. Instead, the nodes are ranked, and each node waits longer than the node ranked before it. For
 * example, the second node sends if the receiver's stored delivery position has not advanced for 15 s. It does not
 * matter whether the first node is hung or cannot reach the receiver.
 */
public final class Delivery {
    private static final long STANDBY_NANOS = Duration.ofSeconds(15).toNanos();
    private static final int MAX_SENDERS = 3;

    private Optional<Position> position = Optional.empty();
    private Optional<Position> stored = Optional.empty();
    private OptionalLong waitsSinceNanos = OptionalLong.empty();
    private Instant waitsSince = Instant.EPOCH;

    /** A notice to send, and the receiver's position after the notice has been delivered. */
    public record Step(Notice notice, Position next) {}

    /**
     * Adopts the delivery position that the cluster has stored, unless this node's local position is further ahead. The
     * local position is ahead from the moment this node delivers a message until the cluster has stored the new
     * position.
     */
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

    /** Returns this node's position if it still has to be written to the store. */
    Optional<Position> unstored(Position now) {
        return position.filter(own -> !own.equals(now) && stored.equals(Optional.of(now)));
    }

    boolean isPending(Backlog backlog) {
        return position.filter(backlog::isPending).isPresent();
    }

    /**
     * Returns what to send now, if anything.
     *
     * @param rank the number of online nodes that have this receiver and rank before this node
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
