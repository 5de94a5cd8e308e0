package io.arewealive.internal;

import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The most recent runs of a job.
 *
 * @param runs the runs, newest first
 * @param lastSuccess when the last successful run finished, even if that run has been dropped from the list
 */
public record RunHistory(List<RunStatus> runs, Optional<Instant> lastSuccess) {
    /** The history of a job that has never run. */
    public static final RunHistory EMPTY = new RunHistory(List.of(), Optional.empty());

    /** The number of runs that are kept. */
    public static final int MAX_RUNS = 10;

    /** Copies the list. */
    public RunHistory {
        runs = List.copyOf(runs);
    }

    /** Returns a copy with the given run added as the newest run. */
    public RunHistory with(RunStatus run) {
        Optional<Instant> success = run.outcome() == RunState.DONE
                ? Optional.of(run.began().plusMillis(run.durationMillis().orElse(0)))
                : lastSuccess;
        List<RunStatus> all = new ArrayList<>(runs);
        all.add(0, run);
        return new RunHistory(all, success).limitedTo(MAX_RUNS);
    }

    /** Returns a copy with at most this number of runs. */
    public RunHistory limitedTo(int count) {
        return runs.size() <= count ? this : new RunHistory(runs.subList(0, count), lastSuccess);
    }
}
