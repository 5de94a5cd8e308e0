package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.status.ClusterStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies changes of replicated records for the public API, on behalf of one author.
 *
 * @param records the replicated records
 * @param commands submits the writes
 * @param status returns the status of the cluster
 * @param clock returns the time of the cluster
 */
record RecordChanges(
        ReplicatedRecords records, CommandSubmitter commands, Supplier<ClusterStatus> status, Supplier<Instant> clock) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Computes the records to write. Throws a {@link RejectedException} if the request is not possible. */
    @FunctionalInterface
    interface Request {
        Change change(RecordSnapshot records, ClusterStatus status, Instant now);
    }

    /**
     * Applies a change and returns its outcome. The first write uses the given command id. Further writes, such as
     * after a conflict with another client, derive their ids from it, so that a retry of the call repeats none of them.
     */
    Outcome apply(CommandId commandId, Duration timeout, Request request) {
        return apply(commandId, timeout, current -> true, request);
    }

    /**
     * Like {@link #apply(CommandId, Duration, Request)}, but first waits until {@code isCurrent} confirms that the
     * records reflect the caller's earlier calls. The wait counts toward the timeout.
     */
    Outcome apply(CommandId commandId, Duration timeout, Predicate<RecordSnapshot> isCurrent, Request request) {
        CommandSubmitter.requireTimeout(timeout);
        return commands.attempts().run(commandId, () -> writeWhenCurrent(commandId, timeout, isCurrent, request));
    }

    private Outcome writeWhenCurrent(
            CommandId commandId, Duration timeout, Predicate<RecordSnapshot> isCurrent, Request request) {
        StartupWait startup = commands.calls().startup();

        Duration left = startup.await(timeout);
        while (startup.isStarting() || !isCurrent.test(records.snapshot())) {
            left = left.minus(POLL_INTERVAL);
            if (left.compareTo(POLL_INTERVAL) < 0 || Thread.currentThread().isInterrupted()) {
                return status.get().quorum()
                        ? new Outcome.NoLeader(
                                commandId,
                                "nothing was written, because an earlier call of this node is not recorded yet; try again")
                        : new Outcome.NoQuorum(
                                commandId,
                                "no quorum, so nothing was written; the status of this node names the cause");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return write(commandId, left, request);
    }

    private Outcome write(CommandId commandId, Duration timeout, Request request) {
        var nextId = new AtomicReference<>(commandId);
        var updates = new RecordUpdates(records, command -> {
            Outcome outcome = commands.execute(Objects.requireNonNull(nextId.get()), command, timeout);
            nextId.set(successorOf(outcome.commandId()));
            return outcome;
        });
        try {
            return updates.apply(current -> request.change(current, status.get(), clock.get()))
                    .orElseThrow();
        } catch (RejectedException e) {
            return new Outcome.Refused(commandId, Refusal.INVALID, e.describe(commands.wording()));
        }
    }

    /** Returns an id with the same log index. Every node computes the same result. */
    private static CommandId successorOf(CommandId id) {
        UUID hash = UUID.nameUUIDFromBytes(id.toString().getBytes(StandardCharsets.UTF_8));
        return new CommandId(new UUID(id.value().getMostSignificantBits(), hash.getLeastSignificantBits()));
    }
}
