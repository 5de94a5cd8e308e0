package io.arewealive.test;

import io.arewealive.core.consensus.health.CheckHistory;
import io.arewealive.core.consensus.health.CheckReport;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.internal.show.Masking;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * One health check of an in-memory node. Its calls follow the manual clock, and are delivered like notifications. The
 * public methods are thread-safe; callers of the other methods must hold the node's monitor.
 */
final class InMemoryCheck implements HealthReporter {

    private final NodeContext node;
    private final Duration interval;
    private final Runnable onChange;
    private final Runnable unregister;
    private final Instant registeredAt;
    private final CheckHistory history;
    private boolean isRemoved;

    InMemoryCheck(NodeContext node, String name, HealthOptions options, Runnable onChange, Runnable unregister) {
        this.node = node;
        this.interval = options.interval();
        this.onChange = onChange;
        this.unregister = unregister;
        this.registeredAt = node.clock.instant();
        this.history = new CheckHistory(name, options, 0, node.clock.millis());
    }

    /** Calls the check once the monitor is released, and again after each interval. */
    void callSoon(HealthCheck check) {
        node.notifyLater(() -> {
            if (node.read(() -> isRemoved)) {
                return;
            }
            HealthResult result = resultOf(check);
            node.change(() -> {
                add(result, false);
                node.clock.at(node.clock.instant().plus(interval), () -> callSoon(check));
            });
        });
    }

    private static HealthResult resultOf(HealthCheck check) {
        try {
            return Objects.requireNonNull(check.check(), "the check has returned null");
        } catch (Throwable e) { // includes errors, as in a real node
            return HealthResult.down(e.toString());
        }
    }

    private void add(HealthResult result, boolean isPushed) {
        if (!isRemoved) {
            var masked = new HealthResult(result.state(), Masking.CREDENTIALS.apply(result.text()));
            history.add(masked, isPushed, false, ageNanos(), node.clock.millis());
            onChange.run();
        }
    }

    CheckReport current() {
        return history.report(ageNanos());
    }

    private long ageNanos() {
        return TimeUnit.NANOSECONDS.convert(Duration.between(registeredAt, node.clock.instant()));
    }

    void remove() {
        if (!isRemoved) {
            isRemoved = true;
            unregister.run();
            onChange.run();
        }
    }

    @Override
    public void report(HealthResult result) {
        Objects.requireNonNull(result, "result");
        node.change(() -> add(result, true));
    }

    @Override
    public void close() {
        node.change(this::remove);
    }
}
