package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;

import io.arewealive.event.Event;
import io.arewealive.spi.EventReceiver;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A receiver of events in one process, which can fail in the middle of a batch. */
record SimTraps(AlertWorld world, NodeProcess process) implements EventReceiver {

    @Override
    public boolean accepts(Event event) {
        return EventInbox.accepts(event);
    }

    @Override
    public void send(List<Event> events, Consumer<Optional<String>> then) {
        boolean fails = world.isReceiverDown || world.cannotSend.contains(process.host);
        int arriving = fails ? (world.isReceiverDown ? world.random.nextInt(events.size() + 1) : 0) : events.size();
        process.after(world.random.nextLong(Plan.any(world.random, 20, 20, 3_000) * MILLI), () -> {
            events.subList(0, arriving).forEach(world.traps::receive);
            process.after(5 * MILLI, () -> then.accept(Optional.of("it is down").filter(any -> fails)));
        });
    }
}
