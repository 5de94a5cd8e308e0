package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The backlog of a receiver that gets cluster events, which are delivered in batches. If events were lost, the receiver
 * also gets the open alerts again.
 *
 * @param events the latest cluster events, without gaps
 */
public record EventBacklog(List<Event> events, long epoch, AlertLog log, Filter filter) implements Backlog {
    private static final int MAX_BATCH = 64;

    /**
     * The maximum number of filtered-out events that may accumulate before the receiver's delivery position is advanced
     * without sending anything. Otherwise, the position would fall behind the oldest retained event, and the receiver
     * would appear to have missed events.
     */
    private static final int MAX_SKIPPED = 1_024;

    /**
     * Selects the events that a receiver gets.
     *
     * @param since the time of the earliest event that a new receiver gets
     */
    public record Filter(Predicate<Event> accepts, Instant since) {}

    @Override
    public Position end() {
        return new Position(
                epoch, events.isEmpty() ? 0 : events.get(events.size() - 1).number());
    }

    @Override
    public Position initial() {
        return events.stream()
                .filter(event -> !event.time().isBefore(filter.since()))
                .findFirst()
                .map(first -> new Position(epoch, first.number() - 1))
                .orElse(end());
    }

    @Override
    public boolean isPending(Position from) {
        List<Event> later = after(from);
        return !continues(from) || later.size() > MAX_SKIPPED || later.stream().anyMatch(filter.accepts());
    }

    @Override
    public Optional<Delivery.Step> next(Position from, long allowance, Instant waitsSince, Instant now) {
        List<Event> due = new ArrayList<>(after(from));
        due.removeIf(event -> !filter.accepts().test(event));
        Position next = end();
        if (!continues(from)) {
            AlertEvents.afterGap(log.open(), now).stream()
                    .filter(filter.accepts())
                    .forEach(due::add);
        } else if (due.size() > MAX_BATCH) {
            due = due.subList(0, MAX_BATCH);
            next = new Position(epoch, due.get(MAX_BATCH - 1).number());
        }
        return due.isEmpty()
                ? Optional.empty()
                : Optional.of(new Delivery.Step(new Notice.Events(List.copyOf(due)), next));
    }

    private boolean continues(Position from) {
        return from.epoch() == epoch && from.number() >= end().number() - events.size();
    }

    private List<Event> after(Position from) {
        long count = Math.min(events.size(), Math.max(0, end().number() - from.number()));
        return events.subList(events.size() - (int) count, events.size());
    }
}
