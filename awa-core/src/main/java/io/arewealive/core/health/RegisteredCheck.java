package io.arewealive.core.health;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.health.CheckHistory;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One health check of this node. Schedules its calls, and enforces their time limit. Thread-safe. */
final class RegisteredCheck implements HealthReporter {
    private final String name;
    private final HealthOptions options;
    private final Optional<HealthCheck> check;
    private final CheckHistory history;
    private final HealthChecks checks;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

    private Runnable cancelTimer = () -> {};
    private boolean isClosed;

    /** Counts the calls that have started or timed out. A call's result is used only if this number is unchanged. */
    private long round;

    /** Whether a result was pushed since the latest call started. That result is then more recent than the call's. */
    private boolean isSuperseded;

    RegisteredCheck(
            String name,
            HealthOptions options,
            Optional<HealthCheck> check,
            CheckHistory history,
            HealthChecks checks) {
        this.name = name;
        this.options = options;
        this.check = check;
        this.history = history;
        this.checks = checks;
    }

    /** Publishes the check, and starts a call. Without a call, only the time-dependent parts of the report are updated. */
    synchronized void start() {
        if (isClosed) {
            return;
        }
        if (check.isEmpty()) {
            checks.explain(name, history);
        }
        checks.publish(history);
        if (check.isEmpty()) {
            cancelTimer = checks.after(options.interval(), this::start);
            return;
        }
        long own = ++round;
        isSuperseded = false;
        if (checks.call(name, this::call, result -> finish(own, result))) {
            cancelTimer = checks.after(options.timeout(), () -> finish(own, timedOut()));
        } else if (own == 1) {
            // A removed check with this name is still being called, which need not mean that it hangs.
            cancelTimer = checks.after(options.timeout(), this::start);
        } else {
            finish(own, timedOut());
        }
    }

    private HealthResult timedOut() {
        long millis = options.timeout().toMillis();
        return HealthResult.down("no result within " + (millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms"));
    }

    private HealthResult call() {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(classLoader);
        try {
            return Objects.requireNonNull(check.orElseThrow().check(), "the check has returned null");
        } catch (Throwable e) { // includes errors, such as a missing class
            return HealthResult.down(e.toString());
        } finally {
            thread.setContextClassLoader(previous);
            Threads.clearInterrupt();
        }
    }

    /** Ends a round with the result of its call, or with the timeout, whichever comes first. */
    private synchronized void finish(long ofRound, HealthResult result) {
        if (isClosed || ofRound != round) {
            return;
        }
        round++;
        cancelTimer.run();
        cancelTimer = checks.after(options.interval(), this::start);
        if (!isSuperseded) {
            checks.record(name, history, result, false);
            checks.publish(history);
        }
    }

    @Override
    public synchronized void report(HealthResult result) {
        Objects.requireNonNull(result, "result");
        if (!isClosed) {
            isSuperseded = true;
            checks.record(name, history, result, true);
            checks.publish(history);
        }
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            cancelTimer.run();
            checks.remove(name);
        }
    }
}
