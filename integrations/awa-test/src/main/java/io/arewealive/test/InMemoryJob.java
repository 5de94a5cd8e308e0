package io.arewealive.test;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.Interruption;
import io.arewealive.internal.NextRun;
import io.arewealive.internal.RunHistory;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One job of an in-memory node, which runs when the manual clock reaches its due times. Callers hold the node's monitor. */
final class InMemoryJob {
    private final String name;
    private final NodeContext node;
    private final TaskThreads threads;
    private Definition definition;
    private boolean isRegistered;
    private boolean isPaused;
    private Instant doneUntil;
    private RunHistory ended = RunHistory.EMPTY;
    private Optional<Instant> requested = Optional.empty();
    private Optional<NextRun> repetition = Optional.empty();
    private Optional<Running> running = Optional.empty();
    private Optional<Interruption> interruption = Optional.empty();
    private Optional<ManualClock.Timer> timer = Optional.empty();
    private int registrations;

    record Definition(DueTimes times, boolean catchesUp, JobOptions options, JobTask task) {}

    private record Run(Instant due, int attempt, long token) implements JobRun {}

    private record Running(Thread thread, RunStatus status) {}

    InMemoryJob(String name, Definition definition, NodeContext node, TaskThreads threads) {
        this.name = name;
        this.definition = definition;
        this.node = node;
        this.threads = threads;
        this.doneUntil = node.clock.instant();
    }

    Registration register(Definition next) {
        if (!next.times().text().equals(definition.times().text())) {
            doneUntil = node.clock.instant();
        }
        definition = next;
        isRegistered = true;
        int number = ++registrations;
        startIfDue();
        return () -> node.change(() -> {
            if (number == registrations && isRegistered) {
                isRegistered = false;
                next.options()
                        .stopTimeout()
                        .ifPresentOrElse(time -> interruptAfter(time, Interruption.STOPPED), this::interruptRemoved);
            }
        });
    }

    private void interruptRemoved() {
        if (definition.options().isRerunIfLost()) {
            interrupt(Interruption.STOPPED);
        } else {
            running.ifPresent(run -> run.thread().interrupt());
        }
    }

    boolean isRegistered() {
        return isRegistered;
    }

    boolean isRunning() {
        return running.isPresent();
    }

    /** Removes the job, and returns the time that its run has to finish. */
    Duration withdraw() {
        isRegistered = false;
        return definition.options().stopTimeout().orElse(JobOptions.DEFAULT_STOP_TIMEOUT);
    }

    void setPaused(boolean paused) {
        isPaused = paused;
        startIfDue();
    }

    void request() {
        requested = Optional.of(
                NextRun.requestedDue(runs().stream().findFirst().map(RunStatus::due), node.clock.instant()));
        startIfDue();
    }

    void interrupt(Interruption cause) {
        if (running.isPresent() && interruption.isEmpty()) {
            interruption = Optional.of(cause);
            running.get().thread().interrupt();
        }
    }

    private void interruptAfter(Duration time, Interruption cause) {
        Optional<Running> run = running;
        node.clock.at(node.clock.instant().plus(time), () -> {
            if (running.equals(run)) {
                interrupt(cause);
            }
        });
    }

    private Optional<NextRun> next() {
        Instant now = node.clock.instant();
        NextRun scheduled = NextRun.scheduled(definition.times(), definition.catchesUp(), doneUntil, now);
        return NextRun.choose(Optional.of(scheduled), repetition, requested, isPaused, now)
                .filter(run -> isRegistered);
    }

    void startIfDue() {
        next().filter(run -> running.isEmpty() && node.hasQuorum()).ifPresent(run -> {
            if (run.at().isAfter(node.clock.instant())) {
                timer.ifPresent(node.clock::cancel);
                timer = Optional.of(node.clock.at(run.at(), this::startIfDue));
            } else {
                start(run, definition);
            }
        });
    }

    private void start(NextRun next, Definition job) {
        Attempt attempt = next.attempt().begun(job.options(), node.clock.instant());
        var run = new Run(next.due(), attempt.number(), node.nextToken());
        doneUntil = next.due().isAfter(doneUntil) ? next.due() : doneUntil;
        requested = requested.filter(next.due()::isBefore);
        repetition = Optional.empty();
        interruption = Optional.empty();
        Thread thread = threads.start(name, () -> {
            Optional<String> thrown = call(job.task(), run);
            node.change(() -> end(attempt, job.options(), thrown));
        });
        running = Optional.of(new Running(
                thread,
                new RunStatus(
                        name,
                        run.due(),
                        run.attempt(),
                        InMemoryAwa.NODE,
                        RunState.RUNNING,
                        node.clock.instant(),
                        OptionalLong.empty(),
                        Optional.empty())));
        job.options().timeLimit().ifPresent(limit -> interruptAfter(limit, Interruption.TIME_LIMIT));
        threads.expectEnd(thread);
    }

    private Optional<String> call(JobTask task, JobRun run) {
        try {
            task.run(run);
            return Optional.empty();
        } catch (Throwable e) {
            node.failed("the scheduled task " + name, e);
            return Optional.of(e.toString());
        }
    }

    private void end(Attempt attempt, JobOptions options, Optional<String> thrown) {
        Instant now = node.clock.instant();
        RunStatus run = running.orElseThrow().status();
        Optional<String> failure = Interruption.failure(interruption, thrown);
        ended = ended.with(new RunStatus(
                name,
                run.due(),
                run.attempt(),
                run.node(),
                failure.isEmpty() ? RunState.DONE : RunState.FAILED,
                run.began(),
                OptionalLong.of(Duration.between(run.began(), now).toMillis()),
                failure));
        repetition = attempt.ended(options, interruption, thrown.isPresent(), !isRegistered, now)
                .repetition(run.due());
        doneUntil = definition.times().isFixedDelay() ? now : doneUntil;
        running = Optional.empty();
        startIfDue();
    }

    List<RunStatus> runs() {
        return running.map(run -> ended.with(run.status())).orElse(ended).runs();
    }

    Optional<ScheduleStatus> lastRun() {
        return runs().stream()
                .findFirst()
                .map(run -> new ScheduleStatus(
                        name,
                        definition.times().text(),
                        run.due(),
                        run.node(),
                        run.outcome(),
                        run.began(),
                        run.durationMillis().stream()
                                .mapToObj(run.began()::plusMillis)
                                .findAny(),
                        run.message(),
                        next().map(NextRun::at)));
    }

    JobStatus status() {
        Optional<String> problem = lastRun().flatMap(ScheduleStatus::message);
        return new JobStatus(
                name,
                definition.times().text(),
                state(problem.isPresent()),
                isRegistered ? List.of(InMemoryAwa.NODE) : List.of(),
                next().map(NextRun::at),
                ended.lastSuccess(),
                problem);
    }

    private JobState state(boolean hasFailed) {
        if (running.isPresent()) {
            return JobState.RUNNING;
        }
        if (!isRegistered || isPaused) {
            return isRegistered ? JobState.PAUSED : JobState.UNREGISTERED;
        }
        if (repetition.isPresent()) {
            return JobState.RETRYING;
        }
        return hasFailed ? JobState.FAILED : JobState.WAITING;
    }
}
