package io.arewealive.core.failover.schedule;

import io.arewealive.command.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The writes of the rules whose outcome is needed. */
final class PendingWrites {
    private final Map<Long, Consumer<Outcome>> handlers = new HashMap<>();
    private long lastNumber;

    /** Returns the number of a new write. */
    long add(Consumer<Outcome> handler) {
        handlers.put(++lastNumber, handler);
        return lastNumber;
    }

    void written(long number, Outcome outcome) {
        Optional.ofNullable(handlers.remove(number)).ifPresent(handler -> handler.accept(outcome));
    }
}
