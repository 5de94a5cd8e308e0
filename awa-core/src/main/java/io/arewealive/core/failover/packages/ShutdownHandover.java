package io.arewealive.core.failover.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits until the packages of this node run on other nodes before this node leaves. Packages that take too long are logged, and continue
 * without it.
 */
final class ShutdownHandover {

    private static final AsyncLogger LOG = AsyncLogger.of(ShutdownHandover.class);
    private static final long POLL_MILLIS = 10;

    private final String node;
    private final Supplier<PackagesSnapshot> snapshots;
    private final LongSupplier nanos;

    ShutdownHandover(String node, Supplier<PackagesSnapshot> snapshots, LongSupplier nanos) {
        this.node = node;
        this.snapshots = snapshots;
        this.nanos = nanos;
    }

    /**
     * Waits until the packages are stopped, and then until they run on other nodes, if any can run them.
     *
     * @param runs the runs of packages from whose election this node has withdrawn
     * @param held the runs that held their package when this node began to close
     */
    void await(List<PackageRun> runs, List<PackageRun> held) {
        long end = after(runs.stream().filter(PackageRun::holds).toList(), PackageRun::longestStop);
        for (PackageRun run : runs) {
            if (!run.awaitEnd(Duration.ofNanos(Math.max(1_000_000, end - nanos.getAsLong())))) {
                LOG.warn(
                        "node={} package {} is not stopped after {} s, and this node no longer waits: its stop supervisor continues, and the other"
                                + " nodes wait until the package is stopped; see the status of package {}",
                        node,
                        run.name(),
                        run.longestStop().toSeconds(),
                        run.name());
            }
        }
        awaitElsewhere(held.stream().filter(PackageRun::hasEnded).toList());
    }

    private void awaitElsewhere(List<PackageRun> moving) {
        long end = after(moving, PackageRun::longestStart);
        for (PackageRun run : moving) {
            try {
                while (isToBegin(run.name())) {
                    if (nanos.getAsLong() - end > 0) {
                        LOG.warn(
                                "node={} package {} does not run on another node after {} s, and this node no longer waits; see the status of"
                                        + " package {}",
                                node,
                                run.name(),
                                run.longestStart().toSeconds(),
                                run.name());
                        break;
                    }
                    Thread.sleep(POLL_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private long after(List<PackageRun> runs, Function<PackageRun, Duration> time) {
        return nanos.getAsLong()
                + runs.stream()
                        .map(time)
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO)
                        .toNanos();
    }

    /** Returns whether another node is expected to run the package, but does not yet. */
    private boolean isToBegin(String name) {
        PackagesSnapshot now = snapshots.get();
        boolean runs = Optional.ofNullable(now.packages().get(name))
                .filter(each -> each.node().filter(node::equals).isEmpty())
                .map(PackageStatus::state)
                .filter(PackageState::isRunning)
                .isPresent();
        return !runs && now.status().quorum() && now.desired(name).desired().run() && now.hasSuccessor(name);
    }
}
