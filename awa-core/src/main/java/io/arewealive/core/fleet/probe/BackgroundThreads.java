package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A {@link Background} whose threads exit when they are idle. Thread-safe. */
public final class BackgroundThreads implements Background, AutoCloseable {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private final Threads threads;
    private final String name;
    private final ElasticExecutor workers;
    private final ScheduledThreadPoolExecutor timer;

    /**
     * Creates the executor.
     *
     * @param most the maximum number of concurrent tasks; further tasks are rejected
     */
    public BackgroundThreads(Threads threads, String name, int most) {
        this.threads = threads;
        this.name = name;
        this.workers = new ElasticExecutor(threads.factory(name + "-" + threads.node()), most, 0);
        this.timer = new ScheduledThreadPoolExecutor(1, threads.factory(name + "-timer-" + threads.node()));
        timer.setKeepAliveTime(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public void execute(Runnable task) {
        workers.execute(task);
    }

    @Override
    public Runnable after(Duration pause, Runnable task) {
        try {
            Future<?> scheduled =
                    timer.schedule(threads.reportingFailures(name, task), pause.toNanos(), TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) { // the node is stopping
            return () -> {};
        }
    }

    /** Interrupts the running tasks and does not wait for them. */
    @Override
    public void close() {
        workers.shutdownNow();
        timer.shutdownNow();
    }
}
