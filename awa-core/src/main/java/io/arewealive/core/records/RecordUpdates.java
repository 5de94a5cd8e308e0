package io.arewealive.core.records;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes changes that are based on the current records, with optimistic concurrency control. If another client has
 * changed one of the records in the meantime, the change is recomputed, so that callers do not have to retry because of
 * concurrent writes. Thread-safe.
 */
public final class RecordUpdates {

    private static final int MAX_ATTEMPTS = 100;
    private static final Duration RETRY_DELAY = Duration.ofMillis(10);

    private final ReplicatedRecords records;
    private final Function<Command, Outcome> write;

    /**
     * Creates an instance.
     *
     * @param write submits a command on behalf of one author, and waits for the outcome
     */
    public RecordUpdates(ReplicatedRecords records, Function<Command, Outcome> write) {
        this.records = records;
        this.write = write;
    }

    /**
     * A change of records.
     *
     * @param writes the writes, which are conditional on the records on which they are based
     * @param events the events to publish together with the writes
     */
    public record Change(List<KvWrite> writes, List<ClusterEventDraft> events) {

        /** Copies the lists. */
        public Change {
            writes = List.copyOf(writes);
            events = List.copyOf(events);
        }

        /** Creates a change that publishes no event. */
        public Change(KvWrite... writes) {
            this(List.of(writes), List.of());
        }

        private boolean isOneTransaction() {
            return writes.size() <= KvWrite.All.MAX_WRITES;
        }

        /** Returns a change that consists of this one and another. */
        public Change and(Change other) {
            return new Change(
                    Stream.concat(writes.stream(), other.writes.stream())
                            .distinct()
                            .toList(),
                    Stream.concat(events.stream(), other.events.stream()).toList());
        }

        /** Returns the command for as much of this change as one transaction can contain. */
        public Command firstTransaction() {
            var first = new KvWrite.All(writes.subList(0, Math.min(writes.size(), KvWrite.All.MAX_WRITES)));
            return events.isEmpty()
                    ? new Command.Write(first)
                    : new Command.WriteAndPublish(
                            first, events.subList(0, Math.min(events.size(), Command.MAX_EVENTS)));
        }
    }

    /** Returns the current records. */
    public RecordSnapshot current() {
        return records.snapshot();
    }

    /**
     * A change, together with the result for the caller.
     *
     * @param result the result to return if the change is written
     */
    public record Computed<T>(T result, Change change) {}

    /**
     * The result of the last computation, and the outcome of the last write. The outcome is empty if there was nothing
     * to write.
     */
    private record Applied<T>(T result, Optional<Outcome> outcome) {}

    /**
     * Applies a change in one transaction. A change that exceeds the transaction limit is written in several
     * transactions, and is recomputed after each.
     *
     * @param change computes the remaining change from the current records
     * @return the outcome of the last write; empty if there was nothing to write
     */
    public Optional<Outcome> apply(Function<RecordSnapshot, Change> change) {
        return run(now -> new Computed<>(Optional.empty(), change.apply(now))).outcome();
    }

    /**
     * Applies a change like {@link #apply}, and returns its result.
     *
     * @throws RejectedException if the change was not written
     */
    public <T> T compute(Function<RecordSnapshot, Computed<T>> change) {
        Applied<T> applied = run(change);
        applied.outcome().filter(outcome -> !outcome.isDone()).ifPresent(outcome -> {
            throw new RejectedException(
                    isConflict(outcome)
                            ? "other clients keep changing the same records; try again"
                            : outcome.explain());
        });
        return applied.result();
    }

    private <T> Applied<T> run(Function<RecordSnapshot, Computed<T>> change) {
        Optional<Outcome> last = Optional.empty();
        for (int attempt = 1; true; attempt++) {
            Computed<T> computed = change.apply(records.snapshot());
            Change remaining = computed.change();
            if (remaining.writes().isEmpty()) {
                return new Applied<>(computed.result(), last);
            }
            Outcome outcome = write.apply(remaining.firstTransaction());
            last = Optional.of(outcome);
            boolean isOver = outcome.isDone() ? remaining.isOneTransaction() : !isConflict(outcome);
            if (isOver || attempt == MAX_ATTEMPTS) {
                return new Applied<>(computed.result(), last);
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos()); // this node may not have applied the latest write yet
        }
    }

    private static boolean isConflict(Outcome outcome) {
        return outcome.isRefused(Refusal.NO_MATCH) || outcome.isRefused(Refusal.KEY_MISSING);
    }
}
