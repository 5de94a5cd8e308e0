package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.internal.DueTimes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks the jobs that another online node runs on a different schedule than this node. */
final class ScheduleConflicts {

    private PersistentMap<String> byJob = PersistentMap.empty();

    void update(ScheduledJob job, JobEntry entry, JobSnapshot snapshot) {
        String schedule = job.definition.stored().schedule();
        Optional<String> conflict = entry.run()
                .filter(run -> job.isRegistered && !DueTimes.isSame(run.schedule(), schedule))
                .filter(run -> !run.node().equals(snapshot.self()) && run.due().isAfter(job.definition.since()))
                .filter(run -> snapshot.isOnline(run.node()))
                .map(run -> run.name() + " uses \"" + run.schedule() + "\", " + snapshot.name() + " uses \"" + schedule
                        + "\"");
        if (conflict.isPresent() || byJob.containsKey(job.name)) {
            byJob = byJob.with(List.of(job.name), name -> conflict);
        }
    }

    /** Returns an immutable map from job name to a description of the conflict. */
    Map<String, String> byJob() {
        return byJob;
    }
}
