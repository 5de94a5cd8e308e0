package io.arewealive.snmp.trap;

import io.arewealive.event.Event;
import io.arewealive.part.Registration;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.agent.Session;
import io.arewealive.snmp.agent.User;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.View;
import io.arewealive.spi.ExtensionContext;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snmp4j.PDU;

/**
 * Sends notifications to receivers. The node's alert subsystem selects the events that this notifier sends, so that
 * each event is reported only once in the whole cluster.
 */
public final class Notifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final long NANOS_IN_HUNDREDTH = 10_000_000;
    private static final long DRAIN_NANOS = 1_000_000_000;

    private final Session session;
    private final List<ReceiverSender> senders;
    private final List<Registration> registrations;

    private Notifier(Session session, List<ReceiverSender> senders, List<Registration> registrations) {
        this.session = session;
        this.senders = senders;
        this.registrations = registrations;
    }

    /**
     * The source of the notification content.
     *
     * @param mib the MIB objects
     * @param views supplies their values
     */
    public record Source(AwaMib mib, Supplier<View> views) {}

    /**
     * The sender of notifications.
     *
     * @param host the local address of the agent
     * @param identity the engine identity of the agent
     * @param users the SNMPv3 users whose credentials are used for notifications
     */
    public record Sender(String host, EngineIdentity identity, List<User> users) {

        /** Copies the list. */
        public Sender {
            users = List.copyOf(users);
        }
    }

    /**
     * Opens a notifier. It uses one sending thread for each receiver, and additional threads that receive responses.
     */
    public static Notifier open(ExtensionContext context, Source source, Sender sender, List<Receiver> receivers) {
        String node = context.awa().status().viewer();
        Function<String, ThreadFactory> threads = name -> work -> context.thread("awa-snmp-" + name + "-" + node, work);
        Session session = Session.open(sender.host(), sender.identity(), sender.users(), threads.apply("traps"));
        var payload = new NotificationPayload(source.mib());
        long startNanos = System.nanoTime();
        BiFunction<String, Event, PDU> content = (name, event) -> payload.of(
                name,
                event,
                source.views().get(),
                (System.nanoTime() - startNanos) / NANOS_IN_HUNDREDTH % 0x1_0000_0000L);
        List<ReceiverSender> senders = receivers.stream()
                .map(each -> new ReceiverSender(each, content, sender.identity(), session, threads.apply(each.name())))
                .toList();
        return new Notifier(
                session,
                senders,
                senders.stream()
                        .map(each -> context.deliverTo("snmp." + each.name(), each))
                        .toList());
    }

    /** Returns the sorted names of the event types that have notifications, for example {@code awa.node.status}. */
    public static List<String> types() {
        return Stream.concat(NotificationSelector.SPECIFIC_TYPES.stream(), Stream.of(NotificationSelector.ALERTS))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        registrations.forEach(Registration::close);
        long endNanos = System.nanoTime() + DRAIN_NANOS;
        senders.forEach(each -> each.drain(endNanos));
        senders.forEach(ReceiverSender::close);
        try {
            session.close();
        } catch (IOException e) {
            LOG.warn("snmp: closing the socket of notifications failed: {}", e.toString());
        }
    }
}
