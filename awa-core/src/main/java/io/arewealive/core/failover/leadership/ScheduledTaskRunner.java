package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs due jobs, each on a thread of its own, and reports their outcome. Thread-safe. */
final class ScheduledTaskRunner {

    private static final int MAX_MESSAGE_LENGTH = 1_000;

    private final Threads threads;
    private final Ended ended;
    private final Map<String, JobTask> tasks = new HashMap<>();
    private final Map<String, Thread> running = new HashMap<>();

    /** Receives the outcome of runs. */
    interface Ended {
        void runEnded(String name, RunState how, Optional<String> why);
    }

    ScheduledTaskRunner(Threads threads, Ended ended) {
        this.threads = threads;
        this.ended = ended;
    }

    synchronized void put(String name, JobTask task) {
        tasks.put(name, task);
    }

    /** Removes a job and interrupts a run in progress. Returns whether the job was registered. */
    synchronized boolean remove(String name, JobTask task) {
        if (!tasks.remove(name, task)) {
            return false;
        }
        interrupt(name);
        return true;
    }

    synchronized void interrupt(String name) {
        Optional.ofNullable(running.get(name)).ifPresent(Thread::interrupt);
    }

    synchronized void begin(String name, JobRun run) {
        JobTask task = tasks.get(name);
        if (task == null) {
            ended.runEnded(name, RunState.FAILED, Optional.of("the job was removed from this node before it started"));
            return;
        }
        Thread thread = threads.single("awa-task-" + threads.node() + "-" + name, () -> run(name, task, run));
        try {
            thread.start();
            running.put(name, thread);
        } catch (OutOfMemoryError e) { // the limit of threads; the lease must not be renewed for ever
            ended.runEnded(name, RunState.FAILED, Optional.of(shortened(e.toString())));
        }
    }

    private void run(String name, JobTask task, JobRun run) {
        RunState how = RunState.FAILED;
        Optional<String> why = Optional.empty();
        try {
            task.run(run);
            how = RunState.DONE;
        } catch (Throwable e) {
            why = Optional.of(shortened(e.toString()));
            threads.failed("the scheduled task " + name, e);
        } finally {
            synchronized (this) {
                running.remove(name);
            }
            ended.runEnded(name, how, why);
        }
    }

    private static String shortened(String text) {
        return text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "…";
    }

    synchronized void close() {
        tasks.clear();
        running.values().forEach(Thread::interrupt);
    }
}
