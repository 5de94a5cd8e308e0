package io.arewealive.benchmarks.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Polls a condition until it is met. */
public final class Wait {

    /** The time limit for each condition. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private Wait() {}

    /** Waits until a condition is met and returns the time. An exception counts as not met. */
    public static long until(String description, Duration interval, Callable<Boolean> condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Exception lastError = null;
        while (true) {
            try {
                if (condition.call()) {
                    return System.nanoTime();
                }
            } catch (Exception e) {
                lastError = e;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "timeout after " + TIMEOUT.toSeconds() + " s, waiting for: " + description, lastError);
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    /** Waits until a value is present and returns it. */
    public static <T> T forValue(String description, Duration interval, Callable<Optional<T>> condition) {
        List<T> found = new ArrayList<>();
        until(description, interval, () -> {
            condition.call().ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.get(0);
    }

    public static double millis(long begin, long end) {
        return (end - begin) / 1e6;
    }
}
