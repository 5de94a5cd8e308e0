package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a probe with a time limit that holds whatever the probe does. */
public final class TimedProbe {

    /** Begins the detail of a failure that a restart would not end, or would even prolong. It is an alert, but causes no repair. */
    public static final String NO_REPAIR = "it needs no restart: ";

    private TimedProbe() {}

    /** Runs a probe on a new thread. */
    public static void onNewThread(Runnable task) {
        Threads.helper(Thread.currentThread().getName() + "-probe", task).start();
    }

    /**
     * Runs a probe on another thread, and interrupts it when the time limit is exceeded. Any exception means that the service does not
     * respond.
     */
    public static Finding run(Executor threads, Probe probe, Instant now, Duration timeout)
            throws InterruptedException {
        var task = new FutureTask<Finding>(() -> ProbeCalls.run(probe, now, timeout));
        try {
            threads.execute(task);
            return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return Finding.of(ProbeCalls.silent(probe), ProbeScheduler.reason(cause));
        } catch (RejectedExecutionException e) {
            return Finding.of(StateCode.UNKNOWN, "too many other probes hang");
        } catch (TimeoutException e) {
            return Finding.of(ProbeCalls.silent(probe), "no answer within " + Units.format(timeout));
        } finally {
            task.cancel(true);
        }
    }
}
