package io.arewealive.event;

import java.util.List;

/**
 * The stored history of local and cluster events. To be notified of new events, use {@link io.arewealive.Awa#addListener(AwaListener)}.
 *
 * <pre>{@code
 * List<Event> next = awa.events().since(EventStream.CLUSTER, lastSeenNumber, 100);
 * }</pre>
 *
 * <p>Methods return immediately from this node's copy. Implementations are thread-safe.
 */
public interface Events {

    /** Returns the number of the newest event in the stream; 0 if there is none. */
    long last(EventStream stream);

    /**
     * Returns the stored events with a number greater than {@code number}, in ascending order. If some of the requested
     * events are no longer stored, the list begins with an {@link EventType#RESYNC} event that names the first
     * available number.
     *
     * @param limit the maximum number of events to return; 1 to 10,000
     */
    List<Event> since(EventStream stream, long number, int limit);
}
