package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Parameter;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Limits the number of concurrent long polls, because each waiting caller occupies a thread of the JMX connector.
 * Callers beyond the limit receive a response immediately and poll again. Thread-safe.
 */
final class LongPollWaiters {

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private static final String NAME = "waitMillis";
    private static final int MAX_WAITERS = 64;

    private final Semaphore permits = new Semaphore(MAX_WAITERS);

    /**
     * Creates the parameter for the maximum time to wait.
     *
     * @param what what the caller waits for, in the singular, for example "change"
     */
    static Parameter parameter(String what) {
        return Parameter.number(
                NAME,
                "milliseconds",
                "How long to wait for the first " + what + ", 0 to " + MAX_WAIT.toMillis() + "; calls do not wait if "
                        + MAX_WAITERS + " others are waiting already.");
    }

    static Duration read(Arguments arguments) {
        long millis = arguments.number(NAME);
        if (millis < 0 || millis > MAX_WAIT.toMillis()) {
            throw new IllegalArgumentException(NAME + " " + millis + " must lie between 0 and " + MAX_WAIT.toMillis());
        }
        return Duration.ofMillis(millis);
    }

    /**
     * Tries to acquire a permit to wait. If this method returns true, the caller must call {@link #leave} afterward.
     */
    boolean tryEnter(Duration wait) {
        return !wait.isZero() && permits.tryAcquire();
    }

    void leave() {
        permits.release();
    }

    /** Restores the interrupt flag, and returns the exception to throw for an interrupted wait. */
    static IllegalStateException interrupted(String what, InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted while waiting for " + what + "s", e);
    }
}
