package io.arewealive.core.failover.jobs.rules;

import io.arewealive.command.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Tracks the pending writes whose outcome the rules need. */
final class PendingWrites {
    private final Map<Long, Consumer<Outcome>> handlers = new HashMap<>();
    private final Agenda agenda;
    private long lastNumber;

    PendingWrites(Agenda agenda) {
        this.agenda = agenda;
    }

    boolean isEmpty() {
        return handlers.isEmpty();
    }

    /**
     * Registers a write and returns its number. When the outcome arrives, the handler is called and the job is
     * evaluated again.
     */
    long add(String job, Consumer<Outcome> handler) {
        handlers.put(++lastNumber, handler.andThen(outcome -> agenda.add(job)));
        return lastNumber;
    }

    void written(long number, Outcome outcome) {
        Optional.ofNullable(handlers.remove(number)).ifPresent(handler -> handler.accept(outcome));
    }
}
