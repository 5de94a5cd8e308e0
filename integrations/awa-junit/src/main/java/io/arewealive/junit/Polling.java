package io.arewealive.junit;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls until the cluster reaches a state, or a timeout expires. */
final class Polling {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long INTERVAL_MILLIS = 10;

    private Polling() {}

    /**
     * Repeats a query until it has a result.
     *
     * @param goal completes the sentence "waiting for …"
     * @param state describes the current state for the error message
     */
    static <T> T until(String goal, Supplier<Optional<T>> query, Supplier<String> state) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        Optional<T> result = query.get();
        while (result.isEmpty()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException(
                        "timed out after " + TIMEOUT.toSeconds() + " s while waiting for " + goal + state.get());
            }
            try {
                Thread.sleep(INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + goal, e);
            }
            result = query.get();
        }
        return result.orElseThrow();
    }

    static void untilTrue(String goal, Supplier<Boolean> condition, Supplier<String> state) {
        until(goal, () -> Optional.of(condition.get()).filter(isMet -> isMet), state);
    }
}
