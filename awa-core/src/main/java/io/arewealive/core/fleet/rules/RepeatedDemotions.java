package io.arewealive.core.fleet.rules;

import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.fleet.action.ActionOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides when this node starts the demotions that the {@link DemotionRules} call for. Not thread-safe. */
public final class RepeatedDemotions {

    /** The time that the monitoring node gets to probe a service again after an action has changed the service. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(3);

    private static final Duration INITIAL_RETRY_DELAY = Duration.ofSeconds(30);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

    private Map<ActionOrder, Attempts> needed = new HashMap<>();

    private record Attempts(int count, long nextNanos) {}

    /** Returns a demotion that this node must start now, and counts it as an attempt. */
    public Optional<ActionOrder> takeDue(FleetView view, long nanos) {
        var rules = new DemotionRules(view);
        var first = new Attempts(0, nanos + FIRST_DELAY.toNanos());
        Map<ActionOrder, Attempts> current = new HashMap<>();
        for (String key : view.records().desiredStates().keySet()) {
            rules.findDemotion(key).ifPresent(order -> current.put(order, needed.getOrDefault(order, first)));
        }
        needed = current;
        for (Map.Entry<ActionOrder, Attempts> each : needed.entrySet()) {
            ActionOrder order = each.getKey();
            Attempts attempts = each.getValue();
            if (view.actions().openOnGroup(order.key()).isPresent()) {
                if (attempts.count() == 0) {
                    each.setValue(first);
                }
            } else if (nanos - attempts.nextNanos() >= 0
                    && view.actions().isRunBy(view.status().viewerId(), order)) {
                int count = attempts.count() + 1;
                Duration delay = Backoff.after(count, INITIAL_RETRY_DELAY, MAX_RETRY_DELAY);
                each.setValue(new Attempts(count, nanos + delay.toNanos()));
                return Optional.of(order);
            }
        }
        return Optional.empty();
    }
}
