package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.status.Severity;
import java.util.Optional;
import java.util.function.Consumer;

/** A receiver of alerts that this node has. */
public interface Receiver {

    /**
     * The outcome of sending a notice.
     *
     * @param isDelivered whether the notice need not be sent again
     * @param failure what went wrong; for a delivered mail, the recipients that were rejected
     */
    record Result(boolean isDelivered, Optional<String> failure) {}

    String name();

    /** Returns the lowest severity that it asks for. */
    Severity minimum();

    /** Returns which cluster events it gets in place of the stored alerts; empty if it gets those. */
    default Optional<EventBacklog.Filter> events() {
        return Optional.empty();
    }

    /** Sends a notice, and returns immediately. The result is passed on exactly once, on any thread. */
    void send(Notice notice, Consumer<Result> then);
}
