package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sends the requests that read and write the log in the database, and deletes log blocks that a snapshot has replaced.
 * Each request gets exactly one answer. Called from the node's loop only.
 */
public final class LogRequests implements MachinePart {
    /** After this time, any request to the discovery table counts as failed. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Pending(long deadlineNanos, Consumer<LogAnswer> then) {}

    private final MachineContext context;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private long lastNumber;
    private long discardedBelow;

    LogRequests(MachineContext context) {
        this.context = context;
    }

    public void ask(LogRequest request, Consumer<LogAnswer> then) {
        pending.put(++lastNumber, new Pending(context.nanos() + TIMEOUT.toNanos(), then));
        context.emit(new Effect.QueryLog(lastNumber, request));
    }

    public void answered(long number, LogAnswer answer) {
        Pending request = pending.remove(number);
        if (request != null) {
            request.then().accept(answer);
        }
    }

    /** Shows the failure of a request in the status. An empty value clears the failure. */
    public void report(Optional<String> failure) {
        if (failure.isPresent() != context.discovery().logFailure().isPresent()) {
            context.changes().changedNow();
            // Read the discovery table soon, because a read recreates the table if it has been dropped.
            context.discovery().readSoon();
        }
        context.discovery().logAccessed(failure);
    }

    void write(LogWrite write, Consumer<LogWrite.Result> then) {
        ask(new LogRequest.Write(write), answer -> {
            if (answer instanceof LogAnswer.Failed failed) {
                report(Optional.of(failed.reason()));
                then.accept(LogWrite.Result.UNKNOWN);
            } else if (((LogAnswer.Done) answer).isComplete()) {
                applied(write.head().log().snapshot().firstNeeded());
                then.accept(LogWrite.Result.APPLIED);
            } else {
                context.discovery().readSoon();
                then.accept(LogWrite.Result.CONFLICT);
            }
        });
    }

    private void applied(long firstNeeded) {
        report(Optional.empty());
        if (firstNeeded != discardedBelow) {
            discardedBelow = firstNeeded;
            discard(firstNeeded);
        }
    }

    /**
     * Deletes the log blocks that a snapshot has replaced. If this fails, they are deleted together with the blocks
     * that the next snapshot replaces.
     */
    private void discard(long firstNeeded) {
        ask(new LogRequest.Discard(firstNeeded), answer -> {
            if (answer instanceof LogAnswer.Failed failed) {
                context.emit(new Effect.LogLine(
                        Severity.WARNING,
                        "replaced rows of the table awa_discovery cannot be deleted: " + failed.reason()));
            } else if (!((LogAnswer.Done) answer).isComplete() && firstNeeded == discardedBelow) {
                discard(firstNeeded);
            }
        });
    }

    public void tick() {
        while (deadlineNanos() <= context.nanos()) {
            answered(pending.firstKey(), new LogAnswer.Failed("it has not answered for " + Units.format(TIMEOUT)));
        }
    }

    @Override
    public long deadlineNanos() {
        return pending.isEmpty()
                ? Long.MAX_VALUE
                : pending.firstEntry().getValue().deadlineNanos();
    }

    @Override
    public void resetForEpoch() {
        pending.clear();
    }
}
