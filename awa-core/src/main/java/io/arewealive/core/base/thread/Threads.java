package io.arewealive.core.base.thread;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.internal.show.Masking;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Creates all threads of one node and handles their failures.
 *
 * <p>Every exception and error is logged. Depending on the thread, the node then gives up its role or the work is
 * restarted, and the status shows the failure for some time. Thread-safe.
 */
public final class Threads implements AutoCloseable {

    /**
     * How often code that waits for a task should check {@link #isWaitingForShutdown}. One check before the wait is not
     * enough, because the task may call {@code System.exit} later, during its cleanup.
     */
    public static final long SHUTDOWN_POLL_NANOS = Duration.ofMillis(200).toNanos();

    private static final long SHOWN_NANOS = Duration.ofMinutes(10).toNanos();
    private static final int MAX_SHOWN = 32;
    private static final int MAX_ATTEMPTS = 10;
    private static final long INITIAL_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 10_000;

    private final String node;
    private final LongSupplier nanos;
    private final Masking masking;
    private final LogLineQueue lines = new LogLineQueue(this::reportDropped);
    private final Thread writer;
    private final Map<String, Failure> failures = new BoundedMap<>(MAX_SHOWN);

    /**
     * Holds the logger, which is initialized lazily because finding it takes longer than a short command's whole work.
     */
    private static final class LogHolder {
        private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    }

    /** The failures of one task. */
    private record Failure(long times, long lastNanos, String last) {}

    /** Creates a thread factory that knows no secrets. */
    public Threads(String node, LongSupplier nanos) {
        this(node, nanos, Masking.CREDENTIALS);
    }

    /**
     * Creates the thread factory of a node.
     *
     * @param nanos the monotonic clock
     * @param masking masks the failures of the threads, and each {@link ForeignText} on these threads
     */
    public Threads(String node, LongSupplier nanos, Masking masking) {
        this.node = node;
        this.nanos = nanos;
        this.masking = masking;
        this.writer = new NodeThread(
                this, "awa-logger-" + node, () -> runWithRestarts("the writing of the log", lines::write));
    }

    /** Returns the name of the node. */
    public String node() {
        return node;
    }

    Masking masking() {
        return masking;
    }

    /** Returns the time of the node's monotonic clock. */
    public long nowNanos() {
        return nanos.getAsLong();
    }

    /** Returns whether a thread belongs to this node. */
    public boolean owns(Thread thread) {
        return thread instanceof NodeThread own && own.owner() == this;
    }

    /** Starts to write log lines. */
    public void start() {
        writer.start();
    }

    /**
     * Creates a thread whose work is restarted after a pause if it fails, until it returns or is interrupted. The
     * thread is not started.
     */
    public Thread restarting(String name, Runnable work) {
        return new NodeThread(this, name, () -> runWithRestarts(name, work));
    }

    /**
     * Creates a thread that exits when its work fails. The thread is not started.
     *
     * @param onFailure handles the failure; called on that thread, and called again if it fails itself, as it may when
     *     memory is exhausted
     */
    public Thread critical(String name, Runnable work, Consumer<Throwable> onFailure) {
        return new NodeThread(this, name, () -> {
            try {
                work.run();
            } catch (Throwable failure) {
                runWithRetries(() -> onFailure.accept(failure));
                runWithRetries(
                        () -> LogHolder.LOG.error("node={} thread {} terminated with an error", node, name, failure));
            }
        });
    }

    /** Returns a factory for the threads of an executor, which replaces a thread whose work has failed. */
    public ThreadFactory factory(String name) {
        return work -> single(name, work);
    }

    /** Creates a thread for a single task, which is not repeated if it fails. The thread is not started. */
    public Thread single(String name, Runnable work) {
        return new NodeThread(this, name, reportingFailures(name, work));
    }

    /**
     * Creates a daemon thread for a single task. If the calling thread belongs to a node, the new thread belongs to the
     * same node. The thread is not started.
     */
    public static Thread helper(String name, Runnable work) {
        if (Thread.currentThread() instanceof NodeThread own) {
            return own.owner().single(name, work);
        }
        var thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (Throwable failure) {
                        LogHolder.LOG.error("thread {} terminated with an error", name, failure);
                    }
                },
                name);
        thread.setDaemon(true);
        return thread;
    }

    /** Wraps a task so that its failures are reported and not thrown. */
    public Runnable reportingFailures(String what, Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (Throwable failure) {
                failed(what, failure);
            }
        };
    }

    /** Wraps work so that it is restarted after a failure, as on a {@linkplain #restarting restarting thread}. */
    public Runnable restarted(String what, Runnable work) {
        return () -> runWithRestarts(what, work);
    }

    private void runWithRestarts(String what, Runnable work) {
        long pause = INITIAL_RETRY_MILLIS;
        while (true) {
            try {
                work.run();
                return;
            } catch (Throwable failure) {
                failed(what, failure);
            }
            if (!sleepUninterrupted(pause)) {
                return;
            }
            pause = Math.min(2 * pause, MAX_RETRY_MILLIS);
        }
    }

    private void runWithRetries(Runnable work) {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            try {
                work.run();
                return;
            } catch (Throwable failure) {
                if (!sleepUninterrupted(INITIAL_RETRY_MILLIS)) {
                    return;
                }
            }
        }
    }

    private static boolean sleepUninterrupted(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Reports a failure after which the work continues. Repeated failures are logged less and less often. */
    public void failed(String what, Throwable failure) {
        failed(what, "continues", failure);
    }

    /**
     * Reports a failure.
     *
     * @param then what happens next, to complete the log line "failed and ..."
     */
    public void failed(String what, String then, Throwable failure) {
        try {
            long times = count(what, masking.apply(String.valueOf(failure)));
            if (Long.bitCount(times) == 1) { // log only the 1st, 2nd, 4th, 8th, … failure
                LogHolder.LOG.warn("node={} {} failed and {}; times so far: {}", node, what, then, times, failure);
            }
        } catch (Throwable e) {
            // ignore: there is not enough memory to report the failure
        }
    }

    private synchronized long count(String what, String failure) {
        Failure before = failures.remove(what);
        var now = new Failure(before == null ? 1 : before.times() + 1, nanos.getAsLong(), failure);
        failures.put(what, now);
        return now.times();
    }

    /** Returns the failures of the last ten minutes as problems for the status. */
    public synchronized List<Problem> problems() {
        List<Problem> found = new ArrayList<>();
        failures.forEach((what, failure) -> {
            if (nanos.getAsLong() - failure.lastNanos() < SHOWN_NANOS) {
                found.add(new Problem(
                        ProblemCode.THREAD_FAILED,
                        Severity.WARNING,
                        node,
                        what + " failed" + (failure.times() == 1 ? "" : " " + failure.times() + " times")
                                + " and continues: " + failure.last(),
                        "the log of " + node
                                + " contains the stack trace: fix the cause if it starts in your own code, and report"
                                + " anything else; this problem disappears after ten minutes without another failure"));
            }
        });
        return found;
    }

    void writeLogLine(Runnable line) {
        if (Thread.currentThread() == writer) {
            line.run();
        } else {
            lines.add(line);
        }
    }

    private void reportDropped(long number) {
        LogHolder.LOG.warn("node={} {} log lines were dropped, because the log was not read fast enough", node, number);
    }

    /** Returns how often other threads have interrupted the calling thread; 0 unless it belongs to a node. */
    public static int interruptions() {
        return Thread.currentThread() instanceof NodeThread own ? own.interruptions() : 0;
    }

    /**
     * Clears an interrupt that application code has left on the calling thread, and that would abort the thread's next
     * wait.
     */
    public static void clearInterrupt() {
        boolean unused = Thread.interrupted();
    }

    /**
     * Returns true if a shutdown must not wait for a thread, because the thread is the calling thread, is running the
     * shutdown, or has called {@code System.exit}.
     */
    public static boolean isWaitingForShutdown(Thread thread) {
        return thread.equals(Thread.currentThread())
                || (thread instanceof NodeThread own && own.isShuttingDown())
                || Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }

    /** Records that the calling thread shuts the application down, if it belongs to a node. */
    public static void markAsShuttingDown() {
        if (Thread.currentThread() instanceof NodeThread own) {
            own.markAsShuttingDown();
        }
    }

    /** Waits a limited time for a thread to exit, unless it is the calling thread. */
    public static void join(Thread thread, Duration most) {
        if (Thread.currentThread() == thread) {
            return;
        }
        try {
            thread.join(most.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the queued log lines, for a limited time. Must be closed after everything that logs. Idempotent. */
    @Override
    public void close() {
        lines.close(writer);
    }
}
