package io.arewealive.core.alerts.rules;

import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides what this node sends next to one receiver from one {@link AlertLog}. Not thread-safe.
 *
 * <p>No node holds a lease for this, because a duplicate is better than a missed message. The nodes that have the receiver are ranked, and each
 * waits the longer the further back it is. For example, the second one sends if the stored position has not advanced for 15 s, whether the first
 * one hangs or cannot reach the receiver.
 */
public final class Delivery {
    private static final long STANDBY_NANOS = Duration.ofSeconds(15).toNanos();
    private static final int MAX_SENDERS = 3;

    /** More transitions than these at once are a burst. */
    private static final int MAX_SINGLE = 5;

    private final Severity minimum;
    private Optional<Position> position = Optional.empty();
    private Optional<Position> stored = Optional.empty();
    private OptionalLong waitsSinceNanos = OptionalLong.empty();
    private Instant waitsSince = Instant.EPOCH;

    /** A notice, and the position after it. */
    public record Step(Notice notice, Position next) {}

    /** @param minimum the lowest severity that the receiver asks for */
    public Delivery(Severity minimum) {
        this.minimum = minimum;
    }

    /** Takes the position that the cluster has stored. This node is ahead of it until its own write has been applied. */
    public void follow(Position now, AlertLog log, long epoch) {
        if (!stored.equals(Optional.of(now))) {
            stored = Optional.of(now);
            waitsSinceNanos = OptionalLong.empty();
        }
        boolean isAhead = position.filter(own -> own.epoch() == epoch && own.number() <= log.last())
                .filter(own -> now.epoch() != epoch || own.number() > now.number() || now.number() > log.last())
                .isPresent();
        if (!isAhead) {
            position = stored;
        }
    }

    /** Returns the position to store, if the cluster lacks it. */
    public Optional<Position> unstored() {
        return position.filter(any -> !position.equals(stored));
    }

    /** Returns whether the receiver lacks something of this log. */
    public boolean isPending(AlertLog log, long epoch) {
        return position.filter(own -> !own.continuesIn(log, epoch) || own.number() < log.last())
                .isPresent();
    }

    /**
     * Returns what to send now, if anything.
     *
     * @param rank the number of online nodes with this receiver that come before this one
     * @param allowance how many messages may be sent now; at least 1
     */
    public Optional<Step> next(AlertLog log, long epoch, int rank, long allowance, Observation now) {
        if (!isPending(log, epoch)) {
            waitsSinceNanos = OptionalLong.empty();
            return Optional.empty();
        }
        if (waitsSinceNanos.isEmpty()) {
            waitsSinceNanos = OptionalLong.of(now.nanos());
            waitsSince = now.time();
        }
        if (rank >= MAX_SENDERS || now.nanos() - waitsSinceNanos.getAsLong() < rank * STANDBY_NANOS) {
            return Optional.empty();
        }
        Position from = position.orElseThrow();
        var end = new Position(epoch, log.last());
        List<Alert> transitions = wanted(log.after(from.number()));
        boolean isComplete = from.continuesIn(log, epoch);
        if (!isComplete || transitions.size() > Math.min(MAX_SINGLE, allowance)) {
            String id = Alert.stamp(waitsSince) + "-s" + log.last();
            return Optional.of(
                    new Step(new Notice.Summary(id, now.time(), transitions, wanted(log.open()), isComplete), end));
        }
        if (transitions.isEmpty()) {
            position = Optional.of(end);
            return Optional.empty();
        }
        Alert first = transitions.get(0);
        return Optional.of(new Step(
                new Notice.Transition(first), transitions.size() == 1 ? end : new Position(epoch, first.lastNumber())));
    }

    private List<Alert> wanted(List<Alert> alerts) {
        return alerts.stream()
                .filter(each -> each.report().severity().compareTo(minimum) >= 0)
                .toList();
    }

    /** Records that the receiver has accepted the notice of a step. */
    public void delivered(Step step) {
        position = Optional.of(step.next());
        waitsSinceNanos = OptionalLong.empty();
    }
}
