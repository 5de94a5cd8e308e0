package io.arewealive.core.alerts.rules;

import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The backlog of a receiver that gets alerts. Each raised or cleared alert is normally sent as its own message. After a
 * burst of changes, or if changes were lost, one summary is sent instead.
 *
 * @param minimum the lowest severity that the receiver wants to get
 */
public record AlertBacklog(AlertLog log, long epoch, Severity minimum) implements Backlog {

    /** The maximum number of pending transitions that are sent individually. More than this are sent as one summary. */
    private static final int MAX_SINGLE = 5;

    @Override
    public Position end() {
        return new Position(epoch, log.last());
    }

    /**
     * Returns the position for a new receiver. If any alerts are open, the position has epoch 0 instead of the
     * cluster's epoch. The mismatch makes the receiver get a summary of the open alerts first.
     */
    @Override
    public Position initial() {
        return new Position(log.open().isEmpty() ? epoch : 0, log.last());
    }

    @Override
    public boolean isPending(Position from) {
        return !from.equals(end());
    }

    @Override
    public Optional<Delivery.Step> next(Position from, long allowance, Instant waitsSince, Instant now) {
        List<Alert> transitions = wanted(log.after(from.number()));
        boolean isComplete = from.epoch() == epoch && from.number() >= log.dropped() && from.number() <= log.last();
        if (!isComplete || transitions.size() > Math.min(MAX_SINGLE, allowance)) {
            String id = Alert.stamp(waitsSince) + "-s" + log.last();
            return Optional.of(
                    new Delivery.Step(new Notice.Summary(id, now, transitions, wanted(log.open()), isComplete), end()));
        }
        return transitions.stream()
                .findFirst()
                .map(first -> new Delivery.Step(
                        new Notice.Transition(first),
                        transitions.size() == 1 ? end() : new Position(epoch, first.lastNumber())));
    }

    private List<Alert> wanted(List<Alert> alerts) {
        return alerts.stream()
                .filter(each -> each.report().severity().compareTo(minimum) >= 0)
                .toList();
    }
}
