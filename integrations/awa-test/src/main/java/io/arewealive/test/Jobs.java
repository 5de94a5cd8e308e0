package io.arewealive.test;

import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Runs scheduled jobs when the manual clock reaches their due times. Callers hold the node's monitor. */
final class Jobs {

    /** How late a run may start if the job skips missed due times. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private final NodeContext node;
    private final TaskThreads threads;
    private final Map<String, Job> registered = new TreeMap<>();
    private final Map<String, Thread> running = new HashMap<>();
    private final Map<String, ScheduleStatus> lastRuns = new TreeMap<>();

    /** The jobs whose run in progress has lost its lease. */
    private final Set<String> lost = new HashSet<>();

    private record Run(Instant due, long token) implements JobRun {}

    private static final class Job {
        private final String name;
        private final Schedule schedule;
        private final DueTimes times;
        private final JobTask task;
        private Instant nextDue;

        Job(String name, Schedule schedule, JobTask task, Instant since) {
            this.name = name;
            this.schedule = schedule;
            this.times = DueTimes.of(schedule);
            this.task = task;
            this.nextDue = times.after(since);
        }
    }

    Jobs(NodeContext node, TaskThreads threads) {
        this.node = node;
        this.threads = threads;
    }

    Registration register(String name, Schedule schedule, JobTask task) {
        Instant since = Optional.ofNullable(lastRuns.get(name))
                .filter(run -> run.schedule().equals(schedule.toString()))
                .map(ScheduleStatus::due)
                .orElse(node.clock.instant());
        var job = new Job(name, schedule, task, since);
        registered.put(name, job);
        setTimer(job);
        startIfDue(job);
        return () -> node.change(() -> {
            if (registered.remove(name, job)) {
                Optional.ofNullable(running.get(name)).ifPresent(Thread::interrupt);
            }
        });
    }

    /** Starts the jobs that became due while there was no quorum. */
    void startMissed() {
        registered.values().forEach(this::startIfDue);
    }

    void loseLeases() {
        lost.addAll(running.keySet());
        running.values().forEach(Thread::interrupt);
    }

    List<ScheduleStatus> status() {
        return List.copyOf(lastRuns.values());
    }

    void close() {
        registered.clear();
        running.values().forEach(Thread::interrupt);
    }

    private void setTimer(Job job) {
        node.clock.at(job.nextDue, () -> startIfDue(job));
    }

    private void startIfDue(Job job) {
        Instant now = node.clock.instant();
        boolean canRun = job.equals(registered.get(job.name)) && !running.containsKey(job.name) && node.hasQuorum();
        if (!canRun || job.nextDue.isAfter(now)) {
            return;
        }
        Instant due;
        do {
            due = job.nextDue;
            job.nextDue = job.times.after(due);
        } while (!job.nextDue.isAfter(now));
        setTimer(job);
        if (job.schedule.makesUp() || Duration.between(due, now).compareTo(MAX_DELAY) <= 0) {
            start(job, due, now);
        }
    }

    private void start(Job job, Instant due, Instant began) {
        record(job, due, began, RunState.RUNNING, Optional.empty());
        var run = new Run(due, node.nextToken());
        Thread thread = threads.start(job.name, () -> {
            Optional<String> thrown = run(job, run);
            node.change(() -> {
                Optional<String> failure = lost.remove(job.name)
                        ? Optional.of("it lost its lease and was interrupted"
                                + thrown.map(text -> ": " + text).orElse(""))
                        : thrown;
                record(job, due, began, failure.isEmpty() ? RunState.DONE : RunState.FAILED, failure);
                running.remove(job.name);
                Optional.ofNullable(registered.get(job.name)).ifPresent(this::startIfDue);
            });
        });
        running.put(job.name, thread);
        threads.expectEnd(thread);
    }

    /** Returns the failure, if there is one. */
    private Optional<String> run(Job job, JobRun run) {
        try {
            job.task.run(run);
            return Optional.empty();
        } catch (Throwable e) {
            node.failed("the scheduled task " + job.name, e);
            return Optional.of(e.toString());
        }
    }

    private void record(Job job, Instant due, Instant began, RunState state, Optional<String> failure) {
        Optional<Instant> ended = state == RunState.RUNNING ? Optional.empty() : Optional.of(node.clock.instant());
        lastRuns.put(
                job.name,
                new ScheduleStatus(
                        job.name,
                        job.schedule.toString(),
                        due,
                        InMemoryAwa.NODE,
                        state,
                        began,
                        ended,
                        failure,
                        Optional.of(job.times.after(due))));
    }
}
