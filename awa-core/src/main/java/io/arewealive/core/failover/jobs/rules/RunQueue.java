package io.arewealive.core.failover.jobs.rules;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits the number of concurrent runs on this node. Further due jobs wait unclaimed, so that any node with a free slot
 * can claim them, oldest first.
 */
final class RunQueue {

    private final Timers<Instant> waiting = new Timers<>();

    /** The jobs that occupy a slot, because they are being claimed or are running. */
    private final Set<String> admitted = new HashSet<>();

    private final Set<String> running = new HashSet<>();

    /** The jobs whose run is claimed, but has not started. */
    private final Set<String> claimed = new LinkedHashSet<>();

    private OptionalLong limit = OptionalLong.empty();

    /** The job to which {@link #advance} is currently offering a slot; empty at other times. */
    private String offered = "";

    /** Whether the job that is being evaluated has to wait. */
    private boolean isWaiting;

    void setLimit(int runs) {
        limit = OptionalLong.of(runs);
    }

    OptionalLong limit() {
        return limit;
    }

    /**
     * Returns true if a job may be claimed now, and otherwise queues the job. With a limit, jobs are admitted only
     * during {@link #advance}, when all due jobs are known.
     */
    boolean admits(String job, Instant due) {
        if (limit.isEmpty()) {
            return true;
        }
        boolean keepsPlace = waiting.timeOf(job).equals(Optional.of(due));
        if (!keepsPlace) {
            waiting.cancel(job);
            waiting.set(job, due);
        }
        isWaiting = !keepsPlace || !job.equals(offered);
        return !isWaiting;
    }

    /**
     * Returns true if a claimed run may start. This needs a separate check, because a claim with an unknown outcome can
     * succeed after its slot has gone to another job.
     */
    boolean mayBegin() {
        return running.size() < limit.orElse(Long.MAX_VALUE);
    }

    /** Returns true if a job is waiting in this queue or has been admitted. */
    boolean contains(String job) {
        return admitted.contains(job) || waiting.timeOf(job).isPresent();
    }

    /** Keeps the job that is being evaluated in the queue, if it is queued. */
    void keepPlace() {
        isWaiting = true;
    }

    /**
     * Completes the evaluation of a job. The job leaves the queue unless it asked for admission again, or
     * {@link #keepPlace} was called.
     */
    void evaluated(String job, boolean isClaiming, Optional<LocalRun> local) {
        if (!isWaiting) {
            waiting.cancel(job);
        }
        isWaiting = false;
        Optional<LocalRun> open = local.filter(run -> !run.hasEnded());
        update(admitted, job, isClaiming || open.isPresent());
        update(running, job, open.filter(LocalRun::hasBegun).isPresent());
        update(claimed, job, open.isPresent() && !running.contains(job));
    }

    private static void update(Set<String> jobs, String job, boolean isMember) {
        if (isMember) {
            jobs.add(job);
        } else {
            jobs.remove(job);
        }
    }

    /**
     * Offers the free slots to the runs that are already claimed. Then evaluates the waiting jobs, oldest first, while a
     * slot is free and the write limit permits a claim.
     */
    void advance(WriteLimit writes, Consumer<String> evaluate) {
        for (String job : List.copyOf(claimed)) {
            if (mayBegin()) {
                evaluate.accept(job);
            }
        }
        while (!waiting.isEmpty() && admitted.size() < limit.orElseThrow() && writes.hasRoom()) {
            offered = waiting.firstJob();
            evaluate.accept(offered);
        }
        offered = "";
    }
}
