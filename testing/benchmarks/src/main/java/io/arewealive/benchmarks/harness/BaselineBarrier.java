package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Lets a run and the concurrent JVM of its baseline wait for each other, so that both measure during the same seconds. */
public final class BaselineBarrier {

    /** The system property that gives the JVM of a baseline the directory of the run. */
    public static final String RUN_DIRECTORY = "benchmarks.run";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int POLL_INTERVAL_MILLIS = 50;

    private BaselineBarrier() {}

    /** Waits until the other JVM, if there is one, has reached the barrier of this name. Gives up after a while, because it may have failed. */
    public static void await(BenchmarkContext context, String name) throws IOException, InterruptedException {
        String runDirectory = System.getProperty(RUN_DIRECTORY);
        if (runDirectory != null) {
            meet(Path.of(runDirectory), name + ".baseline", name + ".current");
        } else if (context.options().baseline().isPresent()) {
            meet(context.directory(), name + ".current", name + ".baseline");
        }
    }

    private static void meet(Path directory, String own, String other) throws IOException, InterruptedException {
        Files.writeString(directory.resolve(own), "");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!Files.exists(directory.resolve(other))) {
            if (System.nanoTime() - deadline > 0) {
                System.err.println("run: " + own + " continues without " + other);
                return;
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
    }
}
