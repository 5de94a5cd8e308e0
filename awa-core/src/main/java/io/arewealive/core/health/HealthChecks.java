package io.arewealive.core.health;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.health.CheckHistory;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.internal.show.Masking;
import io.arewealive.node.Node;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The health checks of this node, and the threads that call them. No thread exists while there is no check. Thread-safe. */
public final class HealthChecks implements AutoCloseable {
    /** The name that frameworks give to the check of the application's database. */
    private static final String DATABASE = "db";

    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Threads threads;
    private final OwnDescription description;
    private final Masking masking;
    private final InstantSource wall;
    private final BooleanSupplier reportsDatabaseOutage;
    private final ScheduledThreadPoolExecutor timer;
    private final ElasticExecutor callers;
    private final Map<String, RegisteredCheck> checks = new HashMap<>();

    /** The names of the checks that are being called. This includes the hung calls of checks that have been removed. */
    private final Set<String> calling = ConcurrentHashMap.newKeySet();

    private boolean isClosed;

    /**
     * Creates the registry of a node.
     *
     * @param reportsDatabaseOutage tells whether this node currently reports a problem with its own database
     */
    public HealthChecks(
            Threads threads,
            OwnDescription description,
            Masking masking,
            InstantSource wall,
            BooleanSupplier reportsDatabaseOutage) {
        this.threads = threads;
        this.description = description;
        this.masking = masking;
        this.wall = wall;
        this.reportsDatabaseOutage = reportsDatabaseOutage;
        this.callers =
                new ElasticExecutor(threads.factory("awa-health-" + threads.node()), 2 * NodeDescription.MAX_CHECKS, 0);
        this.timer = new ScheduledThreadPoolExecutor(1, threads.factory("awa-health-timer-" + threads.node()));
        timer.setKeepAliveTime(IDLE.toSeconds(), TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Registers a check.
     *
     * @param check the check to call; empty if the application pushes all results
     */
    public HealthReporter add(String name, HealthOptions options, Optional<HealthCheck> check) {
        Node.requireName(name);
        var history = new CheckHistory(name, options, threads.nowNanos(), wall.millis());
        var registered = new RegisteredCheck(name, options, check, history, this);
        register(name, registered);
        registered.start();
        return registered;
    }

    private synchronized void register(String name, RegisteredCheck check) {
        if (isClosed) {
            throw new IllegalStateException("this node is closed");
        }
        if (checks.containsKey(name)) {
            throw new IllegalArgumentException(
                    "this node already has the health check " + name + "; close it first, or choose another name");
        }
        if (checks.size() >= NodeDescription.MAX_CHECKS) {
            throw new IllegalArgumentException("the health check " + name + " cannot be added, because this node"
                    + " already has " + NodeDescription.MAX_CHECKS + " checks; combine some of them");
        }
        checks.put(name, check);
    }

    synchronized void remove(String name) {
        checks.remove(name);
        description.removeCheck(name);
    }

    /** Adds a result to the history of a check. */
    void record(String name, CheckHistory history, HealthResult result, boolean isPushed) {

        history.add(
                new HealthResult(result.state(), result.text().isEmpty() ? "" : masking.apply(result.text())),
                isPushed,
                result.state().isFailing() && hasKnownCause(name),
                threads.nowNanos(),
                wall.millis());
    }

    /** Records whether the current failure of a check has a known cause. */
    void explain(String name, CheckHistory history) {
        history.explain(history.isFailing() && hasKnownCause(name), threads.nowNanos());
    }

    /** Returns true if this node reports a problem that explains a failure of the check. */
    private boolean hasKnownCause(String name) {
        return (name.equals(DATABASE) || name.startsWith(DATABASE + ".")) && reportsDatabaseOutage.getAsBoolean();
    }

    void publish(CheckHistory history) {
        description.setCheck(history.report(threads.nowNanos()));
    }

    /** Runs a task after a pause, and returns an action that cancels it. */
    Runnable after(Duration pause, Runnable task) {
        try {
            Future<?> scheduled = timer.schedule(
                    threads.reportingFailures("the timer of health checks", task),
                    pause.toNanos(),
                    TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) { // the node is closing
            return () -> {};
        }
    }

    /**
     * Calls a check on another thread, and passes the result on. Returns false, and does nothing, if an earlier call of
     * a check with this name has not returned, or if no thread is available.
     */
    boolean call(String name, Supplier<HealthResult> check, Consumer<HealthResult> then) {
        if (!calling.add(name)) {
            return false;
        }
        try {
            callers.execute(() -> {
                HealthResult result;
                try {
                    result = check.get();
                } finally {
                    calling.remove(name);
                }
                then.accept(result);
            });
            return true;
        } catch (RejectedExecutionException e) {
            calling.remove(name);
            return false;
        }
    }

    /** Removes all checks, so that the shutdown of the application raises no alert. */
    public void removeAll() {
        registered().forEach(RegisteredCheck::close);
    }

    private synchronized List<RegisteredCheck> registered() {
        isClosed = true;
        return List.copyOf(checks.values());
    }

    /** Stops the threads. A call in progress is not interrupted; its thread exits when the call returns. */
    @Override
    public void close() {
        removeAll();
        timer.shutdownNow();
        callers.shutdown();
        try {
            boolean unused = callers.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
