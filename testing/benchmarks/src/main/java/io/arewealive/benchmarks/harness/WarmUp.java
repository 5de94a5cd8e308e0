package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.time.Duration;

/** Repeats a load until the JIT compilers have become quiet. Several JVMs on few cores need minutes for that, and some products longer than others. */
public final class WarmUp {
    private static final Duration MIN = Duration.ofSeconds(20);
    private static final Duration MAX = Duration.ofMinutes(7);

    /** The compilers work during the bursts of a load, so even a small average delays those. */
    private static final double QUIET_CORES = 0.05;

    private WarmUp() {}

    /** Applies the load for some time. */
    @FunctionalInterface
    public interface Load {
        void run(Duration time) throws IOException, InterruptedException;
    }

    public static void run(Load load) throws IOException, InterruptedException {
        Duration step = MIN.dividedBy(2);
        load.run(step);
        for (long count = 1; count < MAX.dividedBy(step); count++) {
            double before = compilerSeconds();
            load.run(step);
            if (compilerSeconds() - before < QUIET_CORES * step.toSeconds()) {
                return;
            }
        }
    }

    private static double compilerSeconds() throws IOException {
        return CpuUsage.secondsOfCompilers(
                ProcessHandle.current().children().map(ProcessHandle::pid).toList());
    }
}
