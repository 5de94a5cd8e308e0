package io.arewealive.core.alerts;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes alert records to the store. An unknown outcome of a write is harmless, because every write is conditional and
 * is derived again from the current records. Thread-safe.
 */
final class AlertStore {
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long a refused write is reported as a problem. The write is retried every second, so the problem stays
     * visible as long as writes are refused.
     */
    private static final Duration REFUSAL_SHOWN = Duration.ofSeconds(10);

    private final ControllerContext context;
    private final Runnable onDone;
    private final Set<String> writing = ConcurrentHashMap.newKeySet();
    private volatile Optional<Refused> refused = Optional.empty();

    private record Refused(String cause, long nanos) {}

    /**
     * Creates the store.
     *
     * @param onDone called on any thread after a write has succeeded
     */
    AlertStore(ControllerContext context, Runnable onDone) {
        this.context = context;
        this.onDone = onDone;
    }

    /** Submits a change, unless the change is empty or an earlier write for the same key is still pending. */
    void write(String key, Change change) {
        if (!change.writes().isEmpty() && writing.add(key)) {
            context.store().submit(change.firstTransaction(), WRITE_TIMEOUT, outcome -> written(key, outcome));
        }
    }

    private synchronized void written(String key, Outcome outcome) {
        if (outcome instanceof Outcome.Refused full && full.reason() == Refusal.FULL) {
            refused = Optional.of(new Refused(full.message(), context.nanos().getAsLong()));
        }
        writing.remove(key);
        if (outcome.isDone()) {
            onDone.run();
        }
    }

    /**
     * Returns true if a write is pending. The method is synchronized so that it cannot return false between the success
     * of a write and the call of {@code onDone}.
     */
    synchronized boolean isWriting() {
        return !writing.isEmpty();
    }

    Optional<Problem> problem() {
        return refused.filter(last -> context.nanos().getAsLong() - last.nanos() < REFUSAL_SHOWN.toNanos())
                .map(last -> new Problem(
                        ProblemCode.ALERTS_NOT_RECORDED,
                        Severity.WARNING,
                        "alerts",
                        "no alerts are raised except for the loss of the quorum, because " + last.cause(),
                        "delete records that are not needed"));
    }
}
