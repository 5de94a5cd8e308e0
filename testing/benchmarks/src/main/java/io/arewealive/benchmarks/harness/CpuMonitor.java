package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/** Waits for an idle machine before a measurement. Processes that have just started use much CPU time for JIT compilation. */
public final class CpuMonitor {

    private static final Path STAT = Path.of("/proc/stat");
    private static final int POLL_INTERVAL_MILLIS = 500;
    private static final int MAX_POLLS = 30;
    private static final double MIN_IDLE_SHARE = 0.85;
    private static final int IDLE_COLUMN = 3;

    private CpuMonitor() {}

    /**
     * Returns after an interval in which the CPUs were idle for at least 85 % of the time, or after 30 intervals. An interval lasts 500 to
     * 1,000 ms at random, so that measurements are not synchronized with heartbeats.
     */
    public static void awaitIdle() throws IOException, InterruptedException {
        long[] previous = readTicks();
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            Thread.sleep(POLL_INTERVAL_MILLIS + ThreadLocalRandom.current().nextInt(POLL_INTERVAL_MILLIS));
            long[] current = readTicks();
            double total =
                    Arrays.stream(current).sum() - Arrays.stream(previous).sum();
            if (current[IDLE_COLUMN] - previous[IDLE_COLUMN] >= total * MIN_IDLE_SHARE) {
                return;
            }
            previous = current;
        }
    }

    /** Returns the CPU time since boot for each state of the CPU, in the order of {@code /proc/stat}. */
    private static long[] readTicks() throws IOException {
        try (var lines = Files.lines(STAT)) {
            return Arrays.stream(lines.findFirst().orElseThrow().split(" +", -1))
                    .skip(1)
                    .mapToLong(Long::parseLong)
                    .toArray();
        }
    }
}
