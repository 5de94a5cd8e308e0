package io.arewealive.jmx.bean;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.OpenEmitter;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.Shapes;
import java.util.List;
import java.util.function.Function;

/** The MBean with the event history of both streams. Sends the local events of this node as notifications. */
final class EventsBean {

    private static final int DEFAULT_EVENTS = 100;
    private static final int MAX_EVENTS = 10_000;
    private static final int RECENT_EVENTS = 20;

    private EventsBean() {}

    static OpenEmitter<Events> of(Events events, EventPolls polls) {
        var bean = OpenBean.<Events>describe(
                        "The event history stored on this node. Sends local events, which this node"
                                + " observed itself, as notifications. The sequence number of a notification is"
                                + " the event number. Cluster events are sent by the Cluster MBean.",
                        () -> events)
                .attribute(last(
                        "lastLocal",
                        EventStream.LOCAL,
                        "Number of the newest event that this node observed" + " itself."))
                .attribute(last("lastCluster", EventStream.CLUSTER, "Number of the newest event of the cluster."))
                .attribute(Field.rows(
                        "recentClusterEvents",
                        "The newest " + RECENT_EVENTS + " events of the cluster, in ascending order, for users who may"
                                + " not call operations.",
                        Shapes.EVENT,
                        EventsBean::recent))
                .operation(since(
                        List.of(), arguments -> events.since(stream(arguments), number(arguments), limit(arguments))))
                .operation(since(
                        List.of(LongPollWaiters.parameter("event")),
                        arguments -> polls.since(
                                stream(arguments),
                                number(arguments),
                                limit(arguments),
                                LongPollWaiters.read(arguments))));
        EventTypes.describe(bean);
        return bean.buildEmitter();
    }

    private static List<Event> recent(Events events) {
        long last = events.last(EventStream.CLUSTER);
        return events.since(EventStream.CLUSTER, Math.max(0, last - RECENT_EVENTS), RECENT_EVENTS);
    }

    private static Field<Events> last(String name, EventStream stream, String description) {
        return Field.number(name, "events", description + " 0: none yet.", events -> events.last(stream));
    }

    private static Operation since(List<Parameter> more, Function<Arguments, List<Event>> body) {
        List<Parameter> parameters = List.of(
                Parameter.text("stream", "The event stream: cluster or local."),
                Parameter.number("number", "events", "Returns events after this number; 0 for all."),
                ListLimits.parameter(DEFAULT_EVENTS, MAX_EVENTS));
        return new Operation(
                "since",
                "Returns the stored events after the given event number, in ascending order, for"
                        + " example to fetch missed events. The overload with more parameters waits for the first"
                        + " event.",
                Impact.READS,
                Shapes.EVENT.arrayType(),
                WriteOperations.concat(parameters, more),
                arguments -> Shapes.EVENT.rows(body.apply(arguments)));
    }

    private static EventStream stream(Arguments arguments) {
        return Words.parse(EventStream.class, "stream", arguments.text("stream"));
    }

    private static long number(Arguments arguments) {
        return ListLimits.notNegative(arguments, "number");
    }

    private static int limit(Arguments arguments) {
        return ListLimits.read(arguments, DEFAULT_EVENTS, MAX_EVENTS);
    }
}
