package io.arewealive.test;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.Interruption;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The jobs of an in-memory node. Callers hold the node's monitor, except for {@link #finish} and the methods of {@link Jobs}. */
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
        var definition =
                new InMemoryJob.Definition(DueTimes.of(schedule, options), schedule.catchesUp(), options, task);
        return jobs.computeIfAbsent(name, unused -> new InMemoryJob(name, definition, node, threads))
                .register(definition);
    }

    /** Starts the jobs that became due while there was no quorum. */
    void startMissed() {
        jobs.values().forEach(InMemoryJob::startIfDue);
    }

    void interrupt(Interruption cause) {
        jobs.values().forEach(job -> job.interrupt(cause));
    }

    ClusterStatus addTo(ClusterStatus status) {
        return status.with(
                        Section.JOBS,
                        jobs.values().stream().map(InMemoryJob::status).toList())
                .with(
                        Section.SCHEDULES,
                        jobs.values().stream()
                                .flatMap(job -> job.lastRun().stream())
                                .toList())
                .with(
                        Section.RUNS,
                        jobs.values().stream()
                                .flatMap(job -> job.runs().stream())
                                .toList());
    }

    /** Removes all jobs, and waits in real time for each run up to its stop timeout. */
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
        return CommandId.madeAt(node.clock.millis());
    }

    @Override
    public Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout) {
        return node.compute(() -> {
            InMemoryJob job = jobs.get(name);
            if (job == null) {
                return new Outcome.Refused(commandId, Refusal.INVALID, "there is no job \"" + name + "\"");
            }
            if (operation == JobOperation.FORGET && (job.isRegistered() || job.isRunning())) {
                return new Outcome.Refused(commandId, Refusal.INVALID, "an instance still has or runs the job " + name);
            }
            if (operation == JobOperation.RUN_NOW && !job.isRegistered()) {
                return new Outcome.Refused(commandId, Refusal.INVALID, "no instance has the job " + name);
            }
            if (!node.hasQuorum()) {
                return new Outcome.NoQuorum(commandId, InMemoryAwa.NO_QUORUM);
            }
            switch (operation) {
                case RUN_NOW -> job.request();
                case PAUSE -> job.setPaused(true);
                case RESUME -> job.setPaused(false);
                case FORGET -> jobs.remove(name);
            }
            return new Outcome.Done(commandId, ++lastChange, false, 1);
        });
    }
}
