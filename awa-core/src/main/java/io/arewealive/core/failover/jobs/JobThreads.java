package io.arewealive.core.failover.jobs;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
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

/** Runs due jobs, each on a thread of its own, and reports their end. Thread-safe. */
final class JobThreads {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int MAX_MESSAGE_LENGTH = 1_000;

    /** The rules interrupt a run whose time is over. This limits the wait if they do not. */
    private static final Duration INTERRUPTION_MARGIN = Duration.ofMillis(500);

    private final Threads threads;
    private final BiConsumer<String, Optional<String>> ended;
    private final Map<String, Task> tasks = new HashMap<>();

    /** The runs that have neither ended nor been interrupted. */
    private final Map<String, Running> running = new HashMap<>();

    /** One registration of a job. */
    static final class Task {
        private final JobTask work;
        private final Duration stopTimeout;

        Task(JobTask work, JobOptions options) {
            this.work = work;
            this.stopTimeout = options.stopTimeout().orElse(JobOptions.DEFAULT_STOP_TIMEOUT);
        }
    }

    private record Running(Thread thread, Task task) {}

    /** @param ended receives the name of the job, and what its task has thrown */
    JobThreads(Threads threads, BiConsumer<String, Optional<String>> ended) {
        this.threads = threads;
        this.ended = ended;
    }

    synchronized void put(String name, Task task) {
        tasks.put(name, task);
    }

    /** Returns whether this was the current registration. */
    synchronized boolean remove(String name, Task task) {
        return tasks.remove(name, task);
    }

    synchronized void removeAll() {
        tasks.clear();
    }

    synchronized boolean hasTasks() {
        return !tasks.isEmpty();
    }

    synchronized void interrupt(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(run -> run.thread().interrupt());
        notifyAll();
    }

    synchronized void interruptAll() {
        List.copyOf(running.keySet()).forEach(this::interrupt);
    }

    /** Begins a run. Returns false if its job has been removed. */
    synchronized boolean begin(String name, JobRun run) {
        Task task = tasks.get(name);
        if (task == null) {
            return false;
        }
        Thread thread = threads.single("awa-task-" + threads.node() + "-" + name, () -> run(name, task.work, run));
        try {
            thread.start();
            running.put(name, new Running(thread, task));
        } catch (OutOfMemoryError e) { // the limit of threads; the lease must not be renewed for ever
            ended.accept(name, Optional.of(e.toString()));
        }
        return true;
    }

    private void run(String name, JobTask task, JobRun run) {
        Optional<String> thrown = Optional.empty();
        try {
            task.run(run);
        } catch (Throwable e) {
            thrown = Optional.of(e.getClass().getName()); // its toString may fail
            thrown = Optional.of(JobRecords.shortened(e.toString(), MAX_MESSAGE_LENGTH));
            LOG.warn(
                    "node={} job {}: attempt {} of the run of {} failed",
                    threads.node(),
                    name,
                    run.attempt(),
                    run.due(),
                    e);
        } finally {
            end(name, thrown);
        }
    }

    private synchronized void end(String name, Optional<String> thrown) {
        running.remove(name);
        ended.accept(name, thrown);
        notifyAll();
    }

    /** Waits until each run has ended or has been interrupted, except for one that is the caller. */
    synchronized void awaitRuns() throws InterruptedException {
        long startNanos = threads.nowNanos();
        for (Map.Entry<String, Running> each : Map.copyOf(running).entrySet()) {
            Running run = each.getValue();
            long untilNanos = startNanos
                    + run.task().stopTimeout.plus(INTERRUPTION_MARGIN).toNanos();
            while (running.containsKey(each.getKey())
                    && !run.thread().equals(Thread.currentThread())
                    && untilNanos - threads.nowNanos() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, untilNanos - threads.nowNanos());
            }
        }
    }
}
