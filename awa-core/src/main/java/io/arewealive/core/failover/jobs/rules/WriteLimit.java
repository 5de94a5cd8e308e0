package io.arewealive.core.failover.jobs.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Limits the number of pending writes of one kind, such as claims. The limit adapts to how many writes the cluster
 * confirms promptly. Jobs over the limit wait.
 *
 * <p>Without the limit, an overloaded cluster would record runs but start none, because each claim would be confirmed
 * only after its lease time was used up.
 */
final class WriteLimit {

    private static final int MIN = 32;
    private static final int MAX = 512;
    private static final long PROMPT_NANOS = Duration.ofSeconds(1).toNanos();

    private final PendingWrites writes;
    private final Timers<Long> waiting = new Timers<>();

    /** The send times of the writes that were answered since the last evaluation. */
    private final List<Long> answered = new ArrayList<>();

    private int limit = MAX / 2;
    private int pending;

    WriteLimit(PendingWrites writes) {
        this.writes = writes;
    }

    /**
     * Returns true if a job may write now. Otherwise the job is queued, and {@link #resume} evaluates it later.
     *
     * @param rank the job's position in the queue, lowest first. The rank should differ between nodes, because their
     *     writes for the same job would conflict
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

    /** Registers a write and returns its number. The write counts toward the limit until its outcome arrives. */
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

    /**
     * Adjusts the limit to the latency of the answered writes, and evaluates waiting jobs until the limit is reached.
     */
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
