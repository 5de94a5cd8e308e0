package io.arewealive.core.failover.jobs.rules;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Limits the simultaneous runs of this node. Further due jobs wait unclaimed, so that any node with room can take them, the oldest first. */
final class RunQueue {

    private final Timers<Instant> waiting = new Timers<>();

    /** The jobs that are being claimed or run. */
    private final Set<String> admitted = new HashSet<>();

    private final Set<String> running = new HashSet<>();
    private OptionalLong limit = OptionalLong.empty();

    /** The job whose turn it is, during {@link #advance}. */
    private String offered = "";

    /** Whether the job that is being evaluated has to wait. */
    private boolean isWaiting;

    void setLimit(int runs) {
        limit = OptionalLong.of(runs);
    }

    OptionalLong limit() {
        return limit;
    }

    /** Returns whether a job may be claimed now. With a limit, that is only so during {@link #advance}, when all due jobs are known. */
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

    /** Returns whether a claimed run may begin. A claim with an unknown outcome can succeed after its room has gone to another job. */
    boolean mayBegin() {
        return running.size() < limit.orElse(Long.MAX_VALUE);
    }

    /** Returns whether a job has been waiting here, or is being claimed after that. */
    boolean contains(String job) {
        return admitted.contains(job) || waiting.timeOf(job).isPresent();
    }

    /** Leaves the job that is being evaluated in the queue, if it is there. */
    void keepPlace() {
        isWaiting = true;
    }

    /** Ends the evaluation of a job. It leaves the queue unless it has asked for admission again. */
    void evaluated(String job, boolean isClaiming, Optional<LocalRun> local) {
        if (!isWaiting) {
            waiting.cancel(job);
        }
        isWaiting = false;
        Optional<LocalRun> open = local.filter(run -> !run.hasEnded());
        update(admitted, job, isClaiming || open.isPresent());
        update(running, job, open.filter(LocalRun::hasBegun).isPresent());
    }

    private static void update(Set<String> jobs, String job, boolean isMember) {
        if (isMember) {
            jobs.add(job);
        } else {
            jobs.remove(job);
        }
    }

    /** Evaluates the oldest waiting jobs for as long as there is room. */
    void advance(WriteLimit writes, Consumer<String> evaluate) {
        while (!waiting.isEmpty() && admitted.size() < limit.orElseThrow() && writes.hasRoom()) {
            offered = waiting.firstJob();
            evaluate.accept(offered);
        }
        offered = "";
    }
}
