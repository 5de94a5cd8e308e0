package io.arewealive.test;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.failover.jobs.JobSection;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.JobCalls;
import io.arewealive.kv.KvWrite;
import io.arewealive.part.Registration;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The jobs of an in-memory node. Callers must hold the node's monitor, except for {@link #finish} and the methods of
 * {@link Jobs}.
 */
final class InMemoryJobs implements Jobs {
    private final NodeContext node;
    private final TaskThreads threads;
    private final Map<String, InMemoryJob> jobs = new TreeMap<>();
    private long lastChange;

    InMemoryJobs(NodeContext node, TaskThreads threads) {
        this.node = node;
        this.threads = threads;
    }

    Registration register(String name, Schedule schedule, JobOptions options, JobTask task) {
        DueTimes times = DueTimes.of(schedule, options);
        return jobs.computeIfAbsent(name, this::newJob)
                .register(times, schedule.catchesUp(), options, JobCalls.of(name, options, task));
    }

    private InMemoryJob newJob(String name) {
        return new InMemoryJob(name, node, threads);
    }

    void quorumChanged() {
        jobs.values().forEach(InMemoryJob::quorumChanged);
    }

    void interrupt() {
        jobs.values().forEach(InMemoryJob::interrupt);
    }

    ClusterStatus addTo(ClusterStatus status) {
        List<JobSection> all = jobs.values().stream().map(InMemoryJob::status).toList();
        return status.with(
                        Section.JOBS,
                        all.stream().flatMap(job -> job.jobs().stream()).toList())
                .with(
                        Section.SCHEDULES,
                        all.stream().flatMap(job -> job.lastRuns().stream()).toList())
                .with(
                        Section.RUNS,
                        all.stream().flatMap(job -> job.runs().stream()).toList());
    }

    /** Removes all jobs, and waits in real time until each run has finished or its stop timeout has expired. */
    void finish() {
        Map<InMemoryJob, Duration> timeouts =
                node.compute(() -> jobs.values().stream().collect(Collectors.toMap(job -> job, InMemoryJob::withdraw)));
        try {
            for (Map.Entry<InMemoryJob, Duration> each : timeouts.entrySet()) {
                node.await(() -> !each.getKey().isRunning(), each.getValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CommandId newCommandId() {
        return node.attempts.register(CommandId.madeAt(node.clock.millis()));
    }

    @Override
    public Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout) {
        return node.attempts.run(commandId, () -> apply(commandId, operation, name));
    }

    private Outcome apply(CommandId commandId, JobOperation operation, String name) {
        return node.compute(() -> {
            InMemoryJob job = Optional.ofNullable(jobs.get(name)).orElseGet(() -> newJob(name));
            KvWrite write;
            try {
                write = job.writeFor(operation);
            } catch (RejectedException e) {
                return new Outcome.Refused(commandId, Refusal.INVALID, e.describe(Wording.of(RemedyStyle.JAVA_CALLS)));
            }
            if (!node.hasQuorum()) {
                return new Outcome.NoQuorum(commandId, InMemoryAwa.NO_QUORUM);
            }
            job.change(write);
            return new Outcome.Done(commandId, ++lastChange, false, 1);
        });
    }
}
