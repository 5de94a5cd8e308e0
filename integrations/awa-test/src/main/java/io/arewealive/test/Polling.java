package io.arewealive.test;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits in real time for an attempt to succeed. */
final class Polling {

    private static final long INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

    private Polling() {}

    /** Repeats an attempt until it succeeds or the timeout has passed, and returns its last result. */
    static <T> T until(Supplier<T> attempt, Predicate<T> isSuccess, Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        while (true) {
            T result = attempt.get();
            long remainingNanos = deadlineNanos - System.nanoTime();
            if (isSuccess.test(result) || remainingNanos <= 0) {
                return result;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(INTERVAL_NANOS, remainingNanos));
        }
    }
}
