package io.arewealive.spi;

import io.arewealive.event.Event;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** An external destination for events, such as an SNMP trap receiver; see {@link ExtensionContext#deliverTo}. */
public interface EventReceiver {

    /** Returns whether this receiver wants the event. Must return immediately, with the same result on all nodes. */
    boolean accepts(Event event);

    /**
     * Sends events in order, and returns immediately.
     *
     * @param then the callback, which must be called exactly once, on any thread. Pass the cause of the failure if any
     *     event was not delivered, or an empty value on success
     */
    void send(List<Event> events, Consumer<Optional<String>> then);
}
