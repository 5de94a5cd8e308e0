package io.arewealive.core.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.packages.rules.CandidacyRules;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.packages.rules.PackageRules;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Delays this node's shutdown until its packages run on other nodes. If a package takes too long, a warning is logged
 * and the handover continues without this node.
 */
final class ShutdownHandover {

    private static final AsyncLogger LOG = AsyncLogger.of(ShutdownHandover.class);
    private static final long POLL_MILLIS = 10;

    private static final Duration SLOW_STOP_POLL = Duration.ofMillis(500);
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private final String node;
    private final Map<String, PackageDefinition> held;
    private final Supplier<PackagesSnapshot> snapshots;
    private final LongSupplier nanos;

    /**
     * Creates the handover for a node that is closing.
     *
     * @param held the packages that ran on this node when it began to close
     */
    ShutdownHandover(
            String node,
            Map<String, PackageDefinition> held,
            Supplier<PackagesSnapshot> snapshots,
            LongSupplier nanos) {
        this.node = node;
        this.held = held;
        this.snapshots = snapshots;
        this.nanos = nanos;
    }

    /**
     * Waits for the thread that stops the packages. The timeout restarts as long as systemd is still stopping one of
     * the packages or a package that depends on them.
     */
    void awaitStops(Thread stopping) {
        long limitNanos = longestStop().toNanos();
        long beginNanos = nanos.getAsLong();
        long sinceNanos = beginNanos;
        while (stopping.isAlive()
                && !Thread.currentThread().isInterrupted()
                && nanos.getAsLong() - sinceNanos < limitNanos) {
            Threads.join(stopping, SLOW_STOP_POLL);
            if (nanos.getAsLong() - beginNanos < SlowStop.LIMIT.toNanos() && isAnyStoppingSlowly()) {
                sinceNanos = nanos.getAsLong();
            }
        }
    }

    private boolean isAnyStoppingSlowly() {
        PackagesSnapshot packages = snapshots.get();
        var rules = new PackageRules(packages, new PackageRelations(packages.definitions()), any -> true);
        return held.keySet().stream()
                .anyMatch(name ->
                        packages.view(name).stoppingSlowly().isPresent() || rules.isFollowerStoppingSlowly(name));
    }

    /** Returns the longest time that stopping the packages should take, including the wait for dependent packages. */
    private Duration longestStop() {
        boolean isAnyKept = held.keySet().stream().map(snapshots.get()::view).anyMatch(PackageView::keepsRunning);
        var relations = new PackageRelations(snapshots.get().definitions());
        return held.entrySet().stream()
                .map(each -> {
                    Duration wait = relations.longestWait(each.getKey());
                    return each.getValue().stop().plus(wait.isZero() ? wait : wait.plus(CandidacyRules.CLOSE_MARGIN));
                })
                .max(Duration::compareTo)
                .orElse(Duration.ZERO)
                .plus(MARGIN.multipliedBy(isAnyKept ? 3 : 1));
    }

    /**
     * Waits until each stopped package runs on another node, if another node can run it.
     *
     * @param running the packages that this node has not stopped in time
     */
    void await(Set<String> running) {
        long sinceNanos = nanos.getAsLong();
        for (String name : running) {
            LOG.warn(
                    "node={} package {} is not stopped after {} s, and this node no longer waits: its stop supervisor continues, and the other"
                            + " nodes wait until the package is stopped; see the status of package {}",
                    node,
                    name,
                    longestStop().toSeconds(),
                    name);
        }
        Duration limit = held.values().stream()
                .map(PackageDefinition::start)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO)
                .plus(MARGIN);
        try {
            for (String name : held.keySet()) {
                if (!running.contains(name)) {
                    awaitElsewhere(name, sinceNanos, limit);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitElsewhere(String name, long sinceNanos, Duration limit) throws InterruptedException {
        while (snapshots.get().isHandoverPending(name)) {
            if (nanos.getAsLong() - sinceNanos > limit.toNanos()) {
                LOG.warn(
                        "node={} package {} is not running on another node after {} s, and this node no longer waits; see the status of"
                                + " package {}",
                        node,
                        name,
                        limit.toSeconds(),
                        name);
                return;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
