package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.event.Event;
import io.arewealive.jmx.open.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.management.JMException;
import javax.management.Notification;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Records the events of a server, which arrive as JMX notifications, with the time of arrival. Does not poll, so the load on the server is
 * that of an idle monitoring console.
 */
public final class EventRecorder implements AutoCloseable {

    private record ReceivedEvent(long nanos, Event event) {}

    private final String server;
    private final JMXConnector connector;
    private final List<ReceivedEvent> events = new ArrayList<>();
    private volatile Consumer<Event> eventListener = event -> {};

    private EventRecorder(String server, JMXConnector connector) {
        this.server = server;
        this.connector = connector;
    }

    @SuppressWarnings("BanJNDI") // the address comes from a file of a server that this benchmark started
    public static EventRecorder connect(String server, Properties credentials) throws IOException {
        String[] login = {credentials.getProperty("user", ""), credentials.getProperty("password", "")};
        var connector = JMXConnectorFactory.connect(
                new JMXServiceURL(credentials.getProperty("url", "")),
                Map.of(JMXConnector.CREDENTIALS, login, "jmx.remote.x.client.connection.check.period", 0L));
        var recorder = new EventRecorder(server, connector);
        try {
            var connection = connector.getMBeanServerConnection();
            for (String type : List.of("Cluster", "Events")) {
                for (ObjectName bean :
                        connection.queryNames(new ObjectName("io.arewealive:type=" + type + ",*"), null)) {
                    connection.addNotificationListener(
                            bean, (notification, handback) -> recorder.onNotification(notification), null, null);
                }
            }
        } catch (JMException e) {
            connector.close();
            throw new IOException("cannot subscribe to the events of " + server, e);
        }
        return recorder;
    }

    private void onNotification(Notification notification) {
        long now = System.nanoTime();
        if (notification.getUserData() instanceof CompositeData row) {
            var event = Row.of(row).read(Event.COLUMNS);
            synchronized (this) {
                events.add(new ReceivedEvent(now, event));
                notifyAll();
            }
            eventListener.accept(event);
        }
    }

    /** Also passes each event to this listener, on the thread that received it. */
    public void setListener(Consumer<Event> listener) {
        eventListener = listener;
    }

    /** Waits for a matching event that arrives at {@code since} or later. Returns the time of its arrival. */
    public synchronized long await(long since, Predicate<Event> filter) throws InterruptedException {
        long deadline = System.nanoTime() + Wait.TIMEOUT.toNanos();
        int next = 0;
        while (true) {
            for (; next < events.size(); next++) {
                ReceivedEvent received = events.get(next);
                if (received.nanos() - since >= 0 && filter.test(received.event())) {
                    return received.nanos();
                }
            }
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
                throw new IllegalStateException(server + " did not send the expected event; last events: "
                        + events.subList(Math.max(0, events.size() - 5), events.size()));
            }
            wait(remaining / 1_000_000 + 1);
        }
    }

    /** Returns the matching events that arrived at {@code since} or later. */
    public synchronized List<Event> eventsSince(long since, Predicate<Event> filter) {
        return events.stream()
                .filter(received -> received.nanos() - since >= 0)
                .map(ReceivedEvent::event)
                .filter(filter)
                .toList();
    }

    /** Closes the connection on another thread, because the call may block if the server is dead or stopped. */
    @Override
    public void close() {
        var closing = new Thread(this::closeConnection, "event-recorder-close");
        closing.setDaemon(true);
        closing.start();
    }

    private void closeConnection() {
        try {
            connector.close();
        } catch (IOException e) {
            // the server has exited
        }
    }
}
