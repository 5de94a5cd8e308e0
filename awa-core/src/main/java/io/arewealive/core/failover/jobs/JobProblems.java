package io.arewealive.core.failover.jobs;

import io.arewealive.core.failover.jobs.rules.JobHealth;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.records.RawRecords;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The problems of scheduled jobs, with their remedies. */
public final class JobProblems {
    private JobProblems() {}

    /** Returns the problems that follow from the records. */
    public static List<Problem> of(JobSection jobs, RecordSnapshot records, LostJobs lost, Wording wording) {
        List<Problem> problems = new ArrayList<>();
        Map<String, String> releases = releaseAdvice(jobs, records, wording);
        for (JobStatus job : jobs.jobs()) {
            String release = releases.getOrDefault(job.name(), "");
            JobHealth.Failure failure = jobs.failures().get(job.name());
            if (failure == null || job.state() != JobState.RETRYING) {
                withLostInstance(job, records, lost, wording)
                        .or(() -> of(job, wording))
                        .ifPresent(problem -> problems.add(withAdvice(problem, release)));
            }
            if (failure != null) {
                problems.add(withAdvice(unresolved(job, failure), release));
            }
        }
        records.all(JobRecords.JOBS)
                .forEach((job, stored) ->
                        addUnusable(problems, wording, JobRecords.JOBS.key(job), job, stored.problem()));
        // Parse a run record here only if its job entry is unreadable, to find the cause. The job entries already parse
        // the run records. Each job run changes a run record, so parsing all run records a second time would be
        // wasteful.
        RawRecords<ScheduledRun> runs = records.raw(JobRecords.RUNS);
        JobEntries.of(records).forEach((job, entry) -> {
            if (!entry.get().isReadable()) {
                addUnusable(
                        problems,
                        wording,
                        JobRecords.RUNS.key(job),
                        job,
                        runs.read(job).flatMap(StoredRecord::problem));
            }
        });
        records.all(JobRecords.RUN_LEASES)
                .forEach((job, stored) ->
                        addUnusable(problems, wording, JobRecords.RUN_LEASES.key(job), job, stored.problemOfLeased()));
        return problems;
    }

    /**
     * Returns a problem for each job whose schedule differs between nodes.
     *
     * @param conflicts a description of each conflict, keyed by job name
     */
    public static List<Problem> ofConflicts(Map<String, String> conflicts) {
        List<Problem> problems = new ArrayList<>();
        conflicts.forEach(
                (job, schedules) -> problems.add(
                        new Problem(
                                ProblemCode.SCHEDULES_DIFFER,
                                Severity.WARNING,
                                SubjectKind.JOB.of(job),
                                "nodes have different schedules for this job, so it runs on all of these schedules: "
                                        + schedules,
                                "use the same schedule on all nodes; during an update this is resolved when the last old instance has stopped")));
        return problems;
    }

    /** Explains how to release each job whose lease is still held by a lost instance. The keys are the job names. */
    private static Map<String, String> releaseAdvice(JobSection jobs, RecordSnapshot records, Wording wording) {
        Map<String, String> advice = new HashMap<>();
        for (ScheduleStatus run : jobs.lastRuns()) {
            long lease = run.outcome() == RunState.UNKNOWN ? records.lease(JobRecords.RUN_LEASES, run.name()) : 0;
            if (lease != 0) {
                advice.put(
                        run.name(),
                        "; no run starts until the job lease of " + run.node()
                                + " has expired; to release the lease now,"
                                + " if you are sure that the process of " + run.node() + " has exited: "
                                + wording.name(Remedies.revokeOwnLease(lease)));
            }
        }
        return advice;
    }

    private static Problem withAdvice(Problem problem, String advice) {
        return new Problem(
                problem.code(), problem.severity(), problem.subject(), problem.message(), problem.remedy() + advice);
    }

    private static Optional<Problem> withLostInstance(
            JobStatus job, RecordSnapshot records, LostJobs lost, Wording wording) {
        if (job.state() != JobState.UNREGISTERED) {
            return Optional.empty();
        }
        return records.find(JobRecords.JOBS, job.name())
                .filter(stored -> !stored.isPaused())
                .flatMap(lost::lostWith)
                .map(node -> new Problem(
                        ProblemCode.JOB_UNREGISTERED,
                        Severity.WARNING,
                        SubjectKind.JOB.of(job.name()),
                        "the job is not running, because its last instance was lost: " + node,
                        "start an instance that has this job; if the job was removed permanently: "
                                + wording.name(Remedies.forgetJob(job.name()))));
    }

    private static Optional<Problem> of(JobStatus job, Wording wording) {
        String text = job.problem().orElse("");
        return switch (job.state()) {
            case FAILED, LOST ->
                problem(
                        job.state() == JobState.LOST ? ProblemCode.JOB_LOST : ProblemCode.JOB_FAILED,
                        job,
                        text,
                        "see the log of its instance; wait for the next run, or start one with "
                                + wording.name(Remedies.runJob(job.name())));
            case RETRYING -> problem(ProblemCode.JOB_FAILED, job, text, "see the log of its instance");
            case OVERDUE ->
                problem(
                        ProblemCode.JOB_OVERDUE,
                        job,
                        text,
                        "start " + String.join(" or ", job.nodes()) + ", or see the log there");
            case HANGING ->
                problem(
                        ProblemCode.JOB_HANGING,
                        job,
                        text,
                        "if long runs are expected, as with a backlog, set a limit with withTimeLimit or timeLimit; otherwise take a thread dump on that instance");
            case PAUSED ->
                problem(
                        ProblemCode.JOB_PAUSED,
                        job,
                        "it is paused",
                        "to resume it: " + wording.name(Remedies.resumeJob(job.name())));
            case UNREGISTERED ->
                problem(
                        ProblemCode.JOB_UNREGISTERED,
                        job,
                        "no instance has this job",
                        "if the job was removed permanently: " + wording.name(Remedies.forgetJob(job.name())));
            case WAITING, RUNNING, UNKNOWN -> Optional.empty();
        };
    }

    private static Problem unresolved(JobStatus job, JobHealth.Failure failure) {
        return new Problem(
                failure.isLost() ? ProblemCode.JOB_LOST : ProblemCode.JOB_FAILED,
                Severity.WARNING,
                SubjectKind.JOB.of(job.name()),
                failure.text(),
                "see the log of its instance; this problem is resolved when a run succeeds");
    }

    private static Optional<Problem> problem(ProblemCode code, JobStatus job, String message, String remedy) {
        return Optional.of(new Problem(
                code,
                job.state().isHealthy() ? Severity.INFO : Severity.WARNING,
                SubjectKind.JOB.of(job.name()),
                message,
                remedy));
    }

    private static void addUnusable(
            List<Problem> problems, Wording wording, String key, String job, Optional<String> cause) {
        cause.ifPresent(why -> problems.add(new Problem(
                ProblemCode.RECORD_UNREADABLE,
                Severity.WARNING,
                SubjectKind.JOB.of(job),
                "the job cannot run: " + why,
                "to have the record recreated, delete it: " + wording.name(Remedies.deleteRecord(key)))));
    }
}
