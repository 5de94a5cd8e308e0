package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.Severity;
import java.util.Optional;
import java.util.function.Consumer;

/** A receiver of alerts that this node has. */
public interface Receiver {

    String name();

    /** Returns the name under which its progress is stored. The recipients of one mail receiver have the same name, but different ids. */
    default String id() {
        return name();
    }

    /** Returns whether it gets a regular {@link Notice.Heartbeat} instead of alerts. */
    default boolean isHeartbeat() {
        return false;
    }

    /** Returns the lowest severity that it asks for. */
    Severity minimum();

    /** Returns which cluster events it gets in place of the stored alerts; empty if it gets those. */
    default Optional<EventBacklog.Filter> events() {
        return Optional.empty();
    }

    /** Sends a notice, and returns immediately. The result is passed on exactly once, on any thread. */
    void send(Notice notice, Consumer<SendResult> then);
}
