package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertEvents;
import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.event.Event;
import io.arewealive.spi.EventReceiver;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A receiver that belongs to a management interface, such as the SNMP agent. It gets all notifications as events,
 * including the direct alerts that a node sends when it cannot store alerts.
 */
public final class ExtensionReceiver implements AlertReceiver {
    private final String name;
    private final EventReceiver receiver;
    private final Instant since;

    /**
     * Creates a receiver.
     *
     * @param since the time of the earliest event to deliver if the cluster has no position for this receiver yet
     */
    public ExtensionReceiver(String name, EventReceiver receiver, Instant since) {
        this.name = name;
        this.receiver = receiver;
        this.since = since;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Severity minimum() {
        return Severity.WARNING;
    }

    @Override
    public Optional<EventBacklog.Filter> events() {
        return Optional.of(new EventBacklog.Filter(receiver::accepts, since));
    }

    @Override
    public void send(Notice notice, Consumer<SendResult> then) {
        List<Event> events = notice instanceof Notice.Events batch
                ? batch.events()
                : alerts(notice)
                        .map(AlertEvents::unnumbered)
                        .filter(receiver::accepts)
                        .toList();
        if (events.isEmpty()) {
            then.accept(SendResult.DELIVERED);
            return;
        }
        try {
            receiver.send(
                    events,
                    failure -> then.accept(failure.map(SendResult::failed).orElse(SendResult.DELIVERED)));
        } catch (RuntimeException e) {
            then.accept(SendResult.failed(ForeignText.masked(e.toString())));
        }
    }

    private static Stream<Alert> alerts(Notice notice) {
        return notice instanceof Notice.Summary summary
                ? Stream.concat(summary.transitions().stream(), summary.open().stream())
                        .distinct()
                : Stream.of(((Notice.Transition) notice).alert());
    }
}
