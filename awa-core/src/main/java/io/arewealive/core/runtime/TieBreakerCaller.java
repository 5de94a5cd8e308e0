package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.tiebreaker.TieBreaker;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads and writes the tie-breaker record of a two-node cluster on the thread {@code awa-tiebreaker}. */
public final class TieBreakerCaller implements AutoCloseable {
    private final BlockingCalls<TieBreaker> calls;
    private final RecordStore records;
    private final Mailbox mailbox;
    private final UnaryOperator<String> masking;

    /** Persists, in the data directory, the highest-numbered tie-breaker record that this node has seen. */
    public interface RecordStore {

        /** Returns the stored record. */
        Optional<TieBreakerRecord> highest() throws IOException;

        /** Stores a record; durable when the call returns. */
        void keep(TieBreakerRecord record) throws IOException;
    }

    /**
     * Creates a caller that has not made a call yet.
     *
     * @param witness creates a connection to the tie-breaker; called again after a call that never returned
     * @param masking removes secrets from a message
     * @param nanos the monotonic clock
     */
    public TieBreakerCaller(
            Threads threads,
            Supplier<TieBreaker> witness,
            RecordStore memory,
            Mailbox mailbox,
            UnaryOperator<String> masking,
            LongSupplier nanos) {
        this.calls = new BlockingCalls<>(
                threads.factory("awa-tiebreaker-" + threads.node()), 1, witness, TieBreaker::close, nanos);
        this.records = memory;
        this.mailbox = mailbox;
        this.masking = masking;
    }

    /** Makes a call in the background and sends its result to the mailbox. */
    public void ask(Effect.QueryTieBreaker ask) {
        calls.submit(place -> new Input.TieBreakerAnswered(ask.request(), answer(place, ask)), mailbox::result);
    }

    private TieBreakerAnswer answer(TieBreaker place, Effect.QueryTieBreaker ask) {
        try {
            return ask.newRecord().isPresent()
                    ? write(place, ask, ask.newRecord().get())
                    : read(place, ask);
        } catch (Exception e) {
            String message = e.getMessage();
            return new TieBreakerAnswer.Failed(masking.apply(message == null ? e.toString() : message.strip()));
        }
    }

    private TieBreakerAnswer read(TieBreaker place, Effect.QueryTieBreaker ask) throws Exception {
        Optional<TieBreakerRecord> highest = records.highest();
        TieBreaker.Reading reading = place.read(ask.clusterId());
        if (reading.record().isPresent()) {
            keep(reading.record().get());
        }
        return new TieBreakerAnswer.Found(reading.record(), reading.mark(), highest);
    }

    private TieBreakerAnswer write(TieBreaker place, Effect.QueryTieBreaker ask, TieBreakerRecord next)
            throws Exception {
        if (!place.write(ask.clusterId(), next)) {
            return new TieBreakerAnswer.Conflict();
        }
        keep(next);
        return new TieBreakerAnswer.Written();
    }

    /**
     * Stores the record only if its number is the highest so far, because an abandoned call may deliver an older record
     * late.
     */
    private synchronized void keep(TieBreakerRecord record) throws IOException {
        if (records.highest().filter(it -> it.number() >= record.number()).isEmpty()) {
            records.keep(record);
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
