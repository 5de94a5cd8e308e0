package io.arewealive.core.packages.host;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.process.guard.PreviousSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Tracks the stop supervisors of this node's previous process, which may still be stopping packages. They are
 * identified once, before this process starts its own supervisors. Not thread-safe.
 */
public final class PreviousSupervisors {
    private static final AsyncLogger LOG = AsyncLogger.of(PreviousSupervisors.class);
    private static final Duration MARGIN = Duration.ofMinutes(2);

    /**
     * How long a supervisor may take to stop one package, as a multiple of the stop timeout. A supervisor tries a stop
     * twice, and each attempt may be followed by a status check with the same timeout.
     */
    private static final int LIMITS_PER_STOP = 4;

    private final Threads threads;
    private final long sinceNanos;
    private final List<PreviousSupervisor> running = new ArrayList<>();

    /**
     * Finds the supervisors that use these directories, and tells them not to retry failed stops anymore. This process
     * takes over the retries.
     */
    public PreviousSupervisors(Threads threads, List<Path> directories) {
        this.threads = threads;
        this.sinceNanos = threads.nowNanos();
        for (Path directory : directories) {
            PreviousSupervisor.relieve(threads.node(), directory).ifPresent(running::add);
        }
    }

    /**
     * Removes the supervisors that have exited from the tracked set. Stops waiting for the remaining supervisors once
     * they have had enough time to stop all the given packages.
     */
    public void update(Collection<PackageDefinition> definitions) {
        running.removeIf(each -> !each.isRunning());
        if (running.isEmpty()) {
            return;
        }
        Duration limit = definitions.stream()
                .map(each -> each.stop().multipliedBy(LIMITS_PER_STOP))
                .reduce(MARGIN, Duration::plus);
        if (threads.nowNanos() - sinceNanos > limit.toNanos()) {
            LOG.warn(
                    "node={} the stop supervisor of the previous server process hangs, and this node no longer waits for it; kill the supervisor (PID {})",
                    threads.node(),
                    running.stream().map(PreviousSupervisor::pid).toList().toString());
            running.clear();
        }
    }

    public boolean isAnyRunning() {
        return !running.isEmpty();
    }
}
