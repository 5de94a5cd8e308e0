package io.arewealive.core.failover.jobs;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.CallbackPool;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs due jobs, each on its own thread so that no job waits for another, and reports when a run has finished.
 * Thread-safe.
 */
final class JobThreads {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int MAX_MESSAGE_LENGTH = 1_000;

    /**
     * How much longer than a run's stop timeout {@link #awaitRuns} waits. The rules normally interrupt the run at the
     * stop timeout. If they do not, the wait ends after this margin.
     */
    private static final Duration INTERRUPTION_MARGIN = Duration.ofMillis(500);

    private final Threads threads;
    private final CallbackPool callbacks;
    private final Consumer<String> declined;
    private final BiConsumer<String, Optional<String>> ended;
    private final Map<String, Task> tasks = new HashMap<>();

    /** The runs that have neither finished nor been interrupted, keyed by job name. */
    private final Map<String, Running> running = new HashMap<>();

    /** The threads of the interrupted runs that have not finished yet, keyed by job name. */
    private final Map<String, Thread> interrupted = new HashMap<>();

    /** One registration of a job. */
    static final class Task {
        private final JobTask work;
        private final Optional<Duration> stopTimeout;

        Task(JobTask work, JobOptions options) {
            this.work = work;
            this.stopTimeout = options.stopTimeout();
        }
    }

    private static final class Running {

        private final Task task;

        /** Null until the task is called. */
        private @Nullable Thread thread;

        Running(Task task) {
            this.task = task;
        }
    }

    /**
     * Creates an instance without jobs.
     *
     * @param ended receives the job name and a description of the task's exception, if any, when a run has finished
     * @param declined receives the name of a job whose task was not called
     */
    JobThreads(Threads threads, BiConsumer<String, Optional<String>> ended, Consumer<String> declined) {
        this.threads = threads;
        this.callbacks = new CallbackPool(threads, false);
        this.declined = declined;
        this.ended = ended;
    }

    synchronized void put(String name, Task task) {
        tasks.put(name, task);
    }

    /** Removes a registration. Returns false if it was not the job's current registration. */
    synchronized boolean remove(String name, Task task) {
        return tasks.remove(name, task);
    }

    /** Removes all jobs and closes the thread pool. Called when the node stops. */
    synchronized void removeAll() {
        callbacks.close();
        tasks.clear();
    }

    synchronized boolean hasTask(String name) {
        return tasks.containsKey(name);
    }

    synchronized int count() {
        return running.size();
    }

    synchronized boolean hasTasks() {
        return !tasks.isEmpty();
    }

    synchronized void interrupt(String name) {
        Optional.ofNullable(running.remove(name)).map(run -> run.thread).ifPresent(thread -> {
            interrupted.put(name, thread);
            thread.interrupt();
        });
        notifyAll();
    }

    /**
     * Interrupts the run of a job, if there is one that has not been interrupted yet.
     *
     * @param report called if there is such a run, before its completion can be reported
     */
    synchronized void interrupt(String name, Runnable report) {
        if (running.containsKey(name)) {
            report.run();
            interrupt(name);
        }
    }

    synchronized void interruptAll() {
        List.copyOf(running.keySet()).forEach(this::interrupt);
    }

    /** Starts a run, or declines it if the job has been removed. */
    synchronized void begin(String name, JobRun run) {
        Task task = tasks.get(name);
        if (task == null) {
            declined.accept(name);
            return;
        }
        running.put(name, new Running(task));
        callbacks.execute(
                "awa-task-" + threads.node() + "-" + name,
                Thread.currentThread().getContextClassLoader(),
                () -> {
                    if (enter(name)) {
                        run(name, task.work, run);
                    } else {
                        declined.accept(name);
                    }
                },
                // If the call fails, report the run as finished, or its lease would be renewed forever.
                failure -> end(name, Optional.of(describe(failure))));
    }

    /**
     * Records the calling thread as the run's thread. Returns false if the run was interrupted before it had a thread.
     */
    private synchronized boolean enter(String name) {
        Running run = running.get(name);
        if (run != null) {
            run.thread = Thread.currentThread();
        }
        return run != null;
    }

    private void run(String name, JobTask task, JobRun run) {
        Optional<String> thrown = Optional.empty();
        try {
            task.run(run);
        } catch (Throwable e) {
            thrown = Optional.of(e.getClass().getName()); // in case toString() throws
            thrown = Optional.of(describe(e));
            LOG.warn(
                    "node={} job {}: attempt {} of the run of {} failed",
                    threads.node(),
                    name,
                    run.attempt(),
                    run.due(),
                    e);
        } finally {
            if (thrown.isPresent() || wasInterrupted(name)) {
                callbacks.retireThread();
            }
            end(name, thrown);
        }
    }

    private static String describe(Throwable failure) {
        return ScheduledRun.shortened(ForeignText.masked(failure.toString()), MAX_MESSAGE_LENGTH);
    }

    private synchronized boolean wasInterrupted(String name) {
        return interrupted.containsKey(name);
    }

    private synchronized void end(String name, Optional<String> thrown) {
        running.remove(name);
        interrupted.remove(name);
        ended.accept(name, thrown);
        notifyAll();
    }

    /**
     * Waits until each run has finished or has been interrupted. Does not wait for a run that triggered the shutdown.
     */
    synchronized void awaitRuns(Duration defaultTimeout) throws InterruptedException {
        long startNanos = threads.nowNanos();
        for (Map.Entry<String, Running> each : Map.copyOf(running).entrySet()) {
            Running run = each.getValue();
            Duration timeout = run.task.stopTimeout.orElse(defaultTimeout);
            long untilNanos = startNanos + timeout.plus(INTERRUPTION_MARGIN).toNanos();
            await(() -> !running.containsKey(each.getKey()) || isWaitingForShutdown(run.thread), untilNanos);
        }
    }

    /** Waits until the interrupted runs have finished, or until the deadline. */
    synchronized void awaitCleanup(long untilNanos) throws InterruptedException {
        await(() -> unfinished().isEmpty(), untilNanos);
    }

    private synchronized void await(BooleanSupplier isOver, long untilNanos) throws InterruptedException {
        while (untilNanos - threads.nowNanos() > 0 && !isOver.getAsBoolean()) {
            TimeUnit.NANOSECONDS.timedWait(
                    this, Math.min(untilNanos - threads.nowNanos(), Threads.SHUTDOWN_POLL_NANOS));
        }
    }

    private static boolean isWaitingForShutdown(@Nullable Thread thread) {
        return thread != null && Threads.isWaitingForShutdown(thread);
    }

    /**
     * Returns the names of the jobs whose runs were interrupted and have not finished, except for a run that triggered
     * the shutdown.
     */
    synchronized List<String> unfinished() {
        return interrupted.entrySet().stream()
                .filter(each -> !Threads.isWaitingForShutdown(each.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
