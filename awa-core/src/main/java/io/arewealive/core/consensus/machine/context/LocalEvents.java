package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.raft.Incarnation;
import io.arewealive.core.consensus.state.EventLog;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;

/**
 * The events that this node has observed itself. Event numbers begin at {@code 1,000,000 * n + 1} for the n-th startup,
 * so that they keep increasing across restarts without reading earlier events.
 */
public final class LocalEvents {

    private static final long NUMBERS_PER_START = 1_000_000;

    private final MachineContext context;
    private final EventLog log;

    LocalEvents(MachineContext context, long incarnation) {
        this.context = context;
        this.log = new EventLog(EventStream.LOCAL, Incarnation.count(incarnation) * NUMBERS_PER_START);
    }

    public void add(EventType type, Severity severity, String subject, String message, Map<String, String> details) {
        Event event = log.add(context.wallMillis(), type, severity, subject, message, details);
        context.emit(new Effect.PublishEvent(event));
    }

    public long last() {
        return log.lastNumber();
    }

    public List<Event> after(long number) {
        return log.after(number);
    }
}
