package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import java.time.Instant;
import java.util.List;

/** One message to a receiver. */
public sealed interface Notice {

    /** Returns the alerts that this notice raises or clears. */
    default List<Alert> transitions() {
        return List.of();
    }

    /** A periodic signal that the cluster has a quorum. */
    record Heartbeat() implements Notice {}

    /** A notice that one alert was raised or cleared. */
    record Transition(Alert alert) implements Notice {
        @Override
        public List<Alert> transitions() {
            return List.of(alert);
        }
    }

    /** A batch of cluster events, for a receiver that subscribes to events. */
    record Events(List<Event> events) implements Notice {}

    /**
     * A list of the open alerts, sent instead of individual notices when there are too many transitions or some were
     * lost.
     *
     * @param transitions the transitions that this summary replaces, as far as they are known
     * @param isComplete whether {@code transitions} contains all transitions since the previous message
     */
    record Summary(String id, Instant time, List<Alert> transitions, List<Alert> open, boolean isComplete)
            implements Notice {}
}
