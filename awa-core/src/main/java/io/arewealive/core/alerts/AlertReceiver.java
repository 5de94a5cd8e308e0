package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.Severity;
import java.util.Optional;
import java.util.function.Consumer;

/** A destination for alerts that is registered on this node. */
public interface AlertReceiver {

    String name();

    /**
     * Returns the id under which this receiver's delivery position is stored. The recipients of one mail receiver have
     * the same name, but different ids.
     */
    default String id() {
        return name();
    }

    /** Returns true if this receiver gets a periodic {@link Notice.Heartbeat} instead of alerts. */
    default boolean isHeartbeat() {
        return false;
    }

    /** Returns the lowest severity that this receiver wants to get. */
    Severity minimum();

    /**
     * Returns the filter that selects the cluster events for this receiver; empty if the receiver gets the stored
     * alerts instead of events.
     */
    default Optional<EventBacklog.Filter> events() {
        return Optional.empty();
    }

    /** Sends a notice asynchronously. The callback receives the result exactly once, on any thread. */
    void send(Notice notice, Consumer<SendResult> then);
}
