package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.jmx.open.Row;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteEventsTest {

    @Test
    void eventOfNewerServerKeepsItsNumberAndMessage() {
        Event event = RemoteEvents.read(Row.ofAttributes(Map.of(
                "Stream", "cluster",
                "Number", 7L,
                "Time", "2026-11-20T12:00:00Z",
                "Type", "awa.future",
                "Severity", "info",
                "Subject", "db-1",
                "Message", "something new")));

        assertEquals(7, event.number());
        assertEquals(EventType.RESYNC, event.type());
        assertEquals("an event that this version cannot read (awa.future): something new", event.message());
    }
}
