package io.arewealive.snmp.trap;

import io.arewealive.Awa;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.agent.Session;
import io.arewealive.snmp.agent.User;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.View;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notifications to receivers. In the whole cluster, each event is reported once. A listener for both event streams that never waits
 * for a receiver.
 */
public final class Notifier implements AwaListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final long NANOS_IN_HUNDREDTH = 10_000_000;
    private static final long DRAIN_NANOS = 1_000_000_000;

    private final NotificationSelector selector;
    private final NotificationPayload payload;
    private final Supplier<View> views;
    private final Session session;
    private final List<ReceiverQueue> queues;
    private final long started = System.nanoTime();

    private Notifier(
            NotificationSelector selector,
            NotificationPayload payload,
            Supplier<View> views,
            Session session,
            List<ReceiverQueue> queues) {
        this.selector = selector;
        this.payload = payload;
        this.views = views;
        this.session = session;
        this.queues = queues;
    }

    /**
     * The source of the content of notifications.
     *
     * @param mib the objects
     * @param views supplies their values
     */
    public record Source(AwaMib mib, Supplier<View> views) {}

    /**
     * The sender of notifications.
     *
     * @param host the local address of the agent
     * @param identity the identity of the agent
     * @param users the users as whom notifications are sent
     */
    public record Sender(String host, EngineIdentity identity, List<User> users) {

        /** Copies the list. */
        public Sender {
            users = List.copyOf(users);
        }
    }

    /**
     * Opens a notifier.
     *
     * @param now earlier events are not reported
     * @param threads creates the threads by name: one for each receiver, and those that receive responses
     */
    public static Notifier open(
            Awa awa,
            Source source,
            Sender sender,
            List<Receiver> receivers,
            Instant now,
            BiFunction<String, Runnable, Thread> threads) {
        Session session =
                Session.open(sender.host(), sender.identity(), sender.users(), work -> threads.apply("traps", work));
        List<ReceiverQueue> queues = receivers.stream()
                .map(receiver -> new ReceiverQueue(
                        receiver, sender.identity(), session, work -> threads.apply(receiver.name(), work)))
                .toList();
        return new Notifier(
                new NotificationSelector(awa, now),
                new NotificationPayload(source.mib()),
                source.views(),
                session,
                queues);
    }

    /** Returns the types of events for which there are notifications, for example {@code awa.node.status}, by name. */
    public static List<String> types() {
        return NotificationSelector.EVENT_TYPES.stream()
                .map(EventType::id)
                .sorted()
                .toList();
    }

    @Override
    public void onEvent(Event event) {
        selector.of(event).ifPresent(notice -> {
            var notification = new Notification(event, payload.of(notice, event, views.get(), upHundredths()));
            queues.forEach(outbox -> outbox.add(notification));
        });
    }

    private long upHundredths() {
        return (System.nanoTime() - started) / NANOS_IN_HUNDREDTH % 0x1_0000_0000L;
    }

    @Override
    public void close() {
        long endNanos = System.nanoTime() + DRAIN_NANOS;
        queues.forEach(queue -> queue.drain(endNanos));
        queues.forEach(ReceiverQueue::close);
        try {
            session.close();
        } catch (IOException e) {
            LOG.warn("snmp: closing the socket of notifications failed: {}", e.toString());
        }
    }
}
