package io.arewealive.core.packages.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
    private final Map<Path, Long> pids = new HashMap<>();

    /**
     * Finds the supervisors that use these directories, and tells them not to retry failed stops anymore. This process
     * takes over the retries.
     */
    public PreviousSupervisors(Threads threads, List<Path> directories) {
        this.threads = threads;
        this.sinceNanos = threads.nowNanos();
        for (Path directory : directories) {
            try {
                pids.put(directory, Long.valueOf(Files.readString(directory.resolve(StopSupervisor.PID), US_ASCII)));
                Files.writeString(directory.resolve(StopSupervisor.SUCCESSOR_MARK), "", US_ASCII);
            } catch (IOException | NumberFormatException e) {
                LOG.debug("node={} no previous stop supervisor was notified: {}", threads.node(), e.toString());
            }
        }
    }

    /**
     * Removes the supervisors that have exited from the tracked set. Stops waiting for the remaining supervisors once
     * they have had enough time to stop all the given packages.
     */
    public void update(Collection<PackageDefinition> definitions) {
        pids.entrySet().removeIf(each -> !isSupervisor(each.getValue(), each.getKey()));
        if (pids.isEmpty()) {
            return;
        }
        Duration limit = definitions.stream()
                .map(each -> each.stop().multipliedBy(LIMITS_PER_STOP))
                .reduce(MARGIN, Duration::plus);
        if (threads.nowNanos() - sinceNanos > limit.toNanos()) {
            LOG.warn(
                    "node={} the stop supervisor of the previous server process hangs, and this node no longer waits for it; kill the supervisor (PID {})",
                    threads.node(),
                    pids.values().toString());
            pids.clear();
        }
    }

    public boolean isAnyRunning() {
        return !pids.isEmpty();
    }

    /**
     * Returns true if the process is a supervisor for this directory. Reads the arguments from {@code /proc}, because
     * {@link ProcessHandle.Info} omits all arguments after an empty one.
     */
    private static boolean isSupervisor(long pid, Path directory) {
        try {
            Path arguments = Path.of("/proc", Long.toString(pid), "cmdline");
            return ascii(Files.readString(arguments, StandardCharsets.ISO_8859_1))
                    .endsWith(ascii("\0" + directory + "\0"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Removes non-ASCII characters, because their encoding depends on the locale of the previous process. */
    private static String ascii(String text) {
        return text.replaceAll("\\P{ASCII}", "");
    }
}
