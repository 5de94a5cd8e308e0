package io.arewealive.core.failover.jobs;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Submits the writes of jobs, and batches the claims and completions of runs into shared commands. Batching is possible
 * because the rules read the result of each write from the records.
 *
 * <p>While one batch is pending, further writes wait briefly to form the next batch. A batch also waits briefly for
 * runs that have just started, so that it can include their completions. Without this wait, short runs would split into
 * two groups whose batches alternate, and each group would wait for the other group's batch.
 *
 * <p>Reads no clock. Not thread-safe.
 */
public final class JobWrites {
    /** The maximum time by which a slow or lost batch delays the next batch. */
    private static final long MAX_WAIT_NANOS = Duration.ofMillis(50).toNanos();

    private static final long SHORT_RUN_NANOS = Duration.ofMillis(10).toNanos();

    /** How long batching is disabled after a batch was refused, so that each write gets its own outcome. */
    private static final long REFUSAL_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int MAX_BYTES = 128 * 1024;

    private record Waiting(long number, Command command) {}

    private final BiConsumer<Command, Consumer<Outcome>> store;
    private final ObjLongConsumer<Outcome> written;
    private final List<Waiting> waiting = new ArrayList<>();
    private int waitingBytes;
    private long dueNanos;
    private int pending;
    private OptionalLong refusedNanos = OptionalLong.empty();

    /**
     * The jobs whose runs have just started. The next batch waits for their completion until
     * {@link #awaitedUntilNanos}.
     */
    private final Set<String> awaited = new HashSet<>();

    private long awaitedUntilNanos;

    /**
     * Creates an instance without pending writes.
     *
     * @param store submits a command, and reports its outcome exactly once, on the thread that uses this object
     * @param written receives the outcome and the number of each write
     */
    public JobWrites(BiConsumer<Command, Consumer<Outcome>> store, ObjLongConsumer<Outcome> written) {
        this.store = store;
        this.written = written;
    }

    /** Submits a write immediately, or adds it to the batch that {@link #flush} submits. */
    public void add(JobDecision.Write write, long nowNanos) {
        Command command = JobCommands.of(write);
        boolean wasRefused = refusedNanos.isPresent() && nowNanos - refusedNanos.getAsLong() < REFUSAL_NANOS;
        if (wasRefused || !(write instanceof JobDecision.ClaimRun || write instanceof JobDecision.EndRun)) {
            store.accept(command, outcome -> written.accept(outcome, write.number()));
            return;
        }
        dueNanos = waiting.isEmpty() ? nowNanos + MAX_WAIT_NANOS : dueNanos;
        waiting.add(new Waiting(write.number(), command));
        waitingBytes += command.bytes();
        if (waiting.size() == Command.WriteEach.MAX_WRITES || waitingBytes >= MAX_BYTES) {
            submitWaiting(nowNanos);
        }
    }

    /** Reports that a run has started, so that the next batch briefly waits for its completion. */
    public void begun(String job, long nowNanos) {
        forgetLongRuns(nowNanos);
        awaitedUntilNanos = awaited.isEmpty() ? nowNanos + SHORT_RUN_NANOS : awaitedUntilNanos;
        awaited.add(job);
    }

    /** Reports that a run has finished, which frees its slot for another claim. */
    public void ended(String job) {
        awaited.remove(job);
    }

    private void forgetLongRuns(long nowNanos) {
        if (!awaited.isEmpty() && nowNanos - awaitedUntilNanos >= 0) {
            awaited.clear();
        }
    }

    /** Submits the current batch, unless it should wait longer. Must be called after each evaluation of the rules. */
    public void flush(long nowNanos) {
        forgetLongRuns(nowNanos);
        if (!waiting.isEmpty() && ((pending == 0 && awaited.isEmpty()) || nowNanos - dueNanos >= 0)) {
            submitWaiting(nowNanos);
        }
    }

    /** Returns when {@link #flush} must be called, even if no outcome arrives. */
    public long deadlineNanos() {
        if (waiting.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return awaited.isEmpty() ? dueNanos : Math.min(dueNanos, awaitedUntilNanos);
    }

    private void submitWaiting(long nowNanos) {
        List<Waiting> taken = List.copyOf(waiting);
        waiting.clear();
        waitingBytes = 0;
        pending++;
        store.accept(together(taken), outcome -> {
            pending--;
            if (taken.size() > 1 && outcome instanceof Outcome.Refused) {
                refusedNanos = OptionalLong.of(nowNanos);
            }
            taken.forEach(each -> written.accept(outcome, each.number()));
        });
    }

    private static Command together(List<Waiting> writes) {
        return writes.size() == 1
                ? writes.get(0).command()
                : new Command.WriteEach(
                        writes.stream().map(each -> withEvents(each.command())).toList());
    }

    private static Command.WriteAndPublish withEvents(Command command) {
        return command instanceof Command.WriteAndPublish both
                ? both
                : new Command.WriteAndPublish(((Command.Write) command).write(), List.of());
    }
}
