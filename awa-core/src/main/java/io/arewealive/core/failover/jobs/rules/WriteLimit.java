package io.arewealive.core.failover.jobs.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Limits the pending writes of one kind to as many as the cluster confirms promptly. A claim that is confirmed late has used up its lease, so an
 * overloaded cluster would record runs and begin none. Further jobs wait.
 */
final class WriteLimit {

    private static final int MIN = 32;
    private static final int MAX = 512;
    private static final long PROMPT_NANOS = Duration.ofSeconds(1).toNanos();

    private final PendingWrites writes;
    private final Timers<Long> waiting = new Timers<>();

    /** When the writes were sent that have been answered since the last evaluation. */
    private final List<Long> answered = new ArrayList<>();

    private int limit = MAX / 2;
    private int pending;

    WriteLimit(PendingWrites writes) {
        this.writes = writes;
    }

    /**
     * Returns whether a job may write now. Otherwise {@link #resume} names it later.
     *
     * @param rank the lowest is resumed first. It should differ between nodes, whose writes for the same job would conflict
     */
    boolean admits(String job, long rank) {
        if (!hasRoom()) {
            waiting.set(job, rank);
        }
        return hasRoom();
    }

    boolean hasRoom() {
        return pending < limit;
    }

    /** Returns the number of a new write, which counts until its outcome. */
    long add(String job, long nowNanos, Consumer<Outcome> handler) {
        pending++;
        return writes.add(job, handler.andThen(outcome -> {
            answered.add(nowNanos);
            pending--;
        }));
    }

    /** Like {@link #admits(String, long)}, for writes whose order does not matter. */
    boolean admits(String job, NodeId self) {
        return admits(job, RendezvousHash.of(job.hashCode(), self));
    }

    /** Adapts the limit, and evaluates waiting jobs for as long as they may write. */
    void resume(Consumer<String> evaluate, long nowNanos) {
        for (long sentNanos : answered) {
            if (nowNanos - sentNanos > PROMPT_NANOS) {
                limit = Math.max(MIN, limit - 1);
            } else if (!waiting.isEmpty()) {
                limit = Math.min(MAX, limit + 1);
            }
        }
        answered.clear();
        while (hasRoom() && !waiting.isEmpty()) {
            evaluate.accept(waiting.takeFirst());
        }
    }
}
