package io.arewealive.core.failover.lease;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Detects whether Linux is throttling this process because its control group has reached its CPU limit. Not
 * thread-safe.
 */
public final class CpuThrottling {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long UNLIMITED_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * The minimum number of throttled periods to report, which is half a second with the usual period of 100 ms. Even a
     * mostly idle process reaches a low limit occasionally.
     */
    private static final int MIN_THROTTLED_PERIODS = 5;

    private final CpuGroup cpuGroup;
    private Optional<Sample> older = Optional.empty();
    private Optional<Sample> newer = Optional.empty();

    /** A reading of the scheduler's counters. Both counters are 0 if there is no limit, or if they cannot be read. */
    private record Sample(long nanos, long periods, long throttled) {}

    /**
     * Creates an instance without samples.
     *
     * @param root the root of the file system
     */
    public CpuThrottling(Path root) {
        this.cpuGroup = new CpuGroup(root);
    }

    /** Reads the counters if the next sample is due. */
    void sample(long nowNanos) {
        if (newer.filter(last ->
                        nowNanos - last.nanos() < (last.periods() == 0 ? UNLIMITED_INTERVAL_NANOS : INTERVAL_NANOS))
                .isEmpty()) {
            older = newer;
            newer = Optional.of(read(nowNanos));
        }
    }

    /**
     * Returns the percentage of recent periods in which the process was throttled; empty if throttling was rare or is
     * unknown.
     */
    Optional<Long> percent(long nowNanos) {
        Sample now = read(nowNanos);
        return older.or(() -> newer)
                .filter(then -> now.throttled() - then.throttled() >= MIN_THROTTLED_PERIODS)
                .map(then -> 100 * (now.throttled() - then.throttled()) / Math.max(1, now.periods() - then.periods()))
                .filter(percent -> percent >= 25);
    }

    private Sample read(long nowNanos) {
        try {
            for (Path group : cpuGroup.directories()) {
                Path file = group.resolve("cpu.stat");
                if (Files.exists(file)) {
                    List<String> lines = Files.readAllLines(file);
                    return new Sample(nowNanos, counter(lines, "nr_periods "), counter(lines, "nr_throttled "));
                }
            }
        } catch (IOException | IllegalArgumentException | SecurityException e) {
            // Not Linux, or not permitted: a lost lease is then reported with another cause.
        }
        return new Sample(nowNanos, 0, 0);
    }

    private static long counter(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .sum();
    }
}
