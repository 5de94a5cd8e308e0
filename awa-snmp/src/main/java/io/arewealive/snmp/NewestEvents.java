package io.arewealive.snmp;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.snmp.mib.Rows;
import java.util.List;
import java.util.function.Supplier;

/**
 * Supplies the newest {@link LatestView#MAX_ROWS} cluster events. A node keeps that many events in memory, so reading
 * them never waits for its database. Thread-safe.
 */
final class NewestEvents implements Supplier<Rows<Event>> {

    private final Events events;
    private long readUpTo;
    private Rows<Event> rows = Rows.ascending(List.of(), Event::number);

    NewestEvents(Events events) {
        this.events = events;
    }

    @Override
    public synchronized Rows<Event> get() {
        long last = events.last(EventStream.CLUSTER);
        if (last != readUpTo) {
            readUpTo = last;
            rows = Rows.ascending(
                    events
                            .since(EventStream.CLUSTER, Math.max(0, last - LatestView.MAX_ROWS), LatestView.MAX_ROWS)
                            .stream()
                            .filter(event -> event.type() != EventType.RESYNC)
                            .toList(),
                    Event::number);
        }
        return rows;
    }
}
