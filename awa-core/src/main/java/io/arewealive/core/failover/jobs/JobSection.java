package io.arewealive.core.failover.jobs;

import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.JobHealth;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.QueueProgress;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The part of the status that describes jobs: the state, the last run and the run history of each job.
 *
 * @param failures the unresolved failures of jobs whose state does not show the failure, for example because the job is
 *     running again; keyed by job name
 */
public record JobSection(
        List<JobStatus> jobs,
        List<ScheduleStatus> lastRuns,
        List<RunStatus> runs,
        Map<String, JobHealth.Failure> failures) {
    private static final Set<JobState> HIDE_FAILURES =
            Set.of(JobState.RUNNING, JobState.RETRYING, JobState.OVERDUE, JobState.HANGING);

    /** The section without any job. */
    public static final JobSection EMPTY = new JobSection(List.of(), List.of(), List.of(), Map.of());

    /** Creates the section from a job snapshot. */
    public static JobSection of(JobSnapshot snapshot, Instant now) {
        List<JobStatus> jobs = new ArrayList<>();
        List<ScheduleStatus> lastRuns = new ArrayList<>();
        List<RunStatus> runs = new ArrayList<>();
        Map<String, JobHealth.Failure> failures = new HashMap<>();
        var queues = new QueueProgress(snapshot, now);
        for (Supplier<JobEntry> stored : snapshot.entries().values()) {
            JobEntry entry = stored.get();
            var health = new JobHealth(snapshot, entry, queues, now);
            JobStatus job = health.status();
            jobs.add(job);
            if (HIDE_FAILURES.contains(job.state())) {
                health.unresolvedFailure().ifPresent(failure -> failures.put(job.name(), failure));
            }
            snapshot.observedRun(entry).ifPresent(run -> {
                lastRuns.add(new ScheduleStatus(
                        job.name(),
                        run.schedule(),
                        run.due(),
                        run.name(),
                        run.state(),
                        run.began(),
                        run.ended(),
                        run.message(),
                        job.next()));
                runs.addAll(run.history(job.name()).runs());
            });
        }
        return new JobSection(jobs, lastRuns, runs, failures);
    }

    /** Returns the given sections with the job sections added. */
    public Sections addTo(Sections others) {
        return others.with(Section.JOBS, jobs).with(Section.SCHEDULES, lastRuns).with(Section.RUNS, runs);
    }
}
