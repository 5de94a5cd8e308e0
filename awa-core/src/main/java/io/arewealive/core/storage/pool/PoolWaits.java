package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reports a problem when AWA has to wait for the application's pool. The state machine cannot distinguish such a wait
 * from a database outage. Thread-safe.
 */
final class PoolWaits {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /**
     * The shortest wait for a connection that counts as slow. With the default profile, leader tasks are paused if a
     * wait takes slightly longer than this.
     */
    private static final long SLOW_NANOS = Duration.ofMillis(750).toNanos();

    /**
     * The minimum duration of a single wait that causes a warning. {@link #MIN_REPEATED} slow waits within
     * {@link #SHOWN_NANOS} also cause a warning.
     */
    private static final long LONG_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MIN_REPEATED = 3;

    /** How long a finished wait is still reported. This is long enough for two polls of a monitoring system. */
    private static final long SHOWN_NANOS = Duration.ofMinutes(2).toNanos();

    private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

    private final Threads threads;
    private final BooleanSupplier isInspectable;

    // guarded by this
    private final List<Wait> waits = new ArrayList<>();
    private Optional<Wait> lastSlow = Optional.empty();
    private final Deque<Long> slowEndsNanos = new ArrayDeque<>();
    private OptionalLong warningNanos = OptionalLong.empty();
    private long nextLogNanos;
    private boolean hasTried;

    private record Wait(long nanos, Supplier<Optional<Problem>> problem) {}

    interface Borrowing<T> {
        T run() throws SQLException;
    }

    /**
     * Creates an instance with no recorded waits.
     *
     * @param isInspectable true if AWA can distinguish an exhausted pool from an unreachable database
     */
    PoolWaits(Threads threads, BooleanSupplier isInspectable) {
        this.threads = threads;
        this.isInspectable = isInspectable;
        this.nextLogNanos = threads.nowNanos();
    }

    /**
     * Borrows a connection and records how long that takes.
     *
     * @param problem describes a slow wait; empty if the pool is not the cause
     */
    <T> T measure(Borrowing<T> borrowing, Supplier<Optional<Problem>> problem) throws SQLException {
        var wait = new Wait(threads.nowNanos(), problem);
        boolean isFirst = began(wait);
        try {
            return borrowing.run();
        } finally {
            ended(wait, isFirst);
        }
    }

    private synchronized boolean began(Wait wait) {
        waits.add(wait);
        return !hasTried;
    }

    /**
     * Records the end of a wait, and logs a warning if one is due. The first request is not recorded as slow, because
     * it also starts the pool and loads the driver.
     */
    private synchronized void ended(Wait wait, boolean isFirst) {
        waits.remove(wait);
        hasTried = true;
        long now = threads.nowNanos();
        Optional<Problem> problem = isFirst || now - wait.nanos() < SLOW_NANOS
                ? Optional.empty()
                : wait.problem().get();
        if (problem.isPresent()) {
            lastSlow = Optional.of(new Wait(now, () -> problem));
            slowEndsNanos.add(now);
            while (slowEndsNanos.size() > MIN_REPEATED || now - slowEndsNanos.getFirst() >= SHOWN_NANOS) {
                slowEndsNanos.remove();
            }
            if (slowEndsNanos.size() == MIN_REPEATED || now - wait.nanos() >= LONG_NANOS) {
                warningNanos = OptionalLong.of(now);
            }
            if (isWarning(now) && now - nextLogNanos >= 0) {
                nextLogNanos = now + LOG_INTERVAL_NANOS;
                LOG.warn(
                        "node={} {}; {}",
                        threads.node(),
                        problem.get().message(),
                        problem.get().remedy());
            }
        }
    }

    private synchronized boolean isWarning(long now) {
        return waits.stream().anyMatch(wait -> now - wait.nanos() >= LONG_NANOS)
                || (warningNanos.isPresent() && now - warningNanos.getAsLong() < SHOWN_NANOS);
    }

    /**
     * Returns the problem for a current or recent slow wait. The problem is informational instead of a warning in two
     * cases:
     *
     * <ul>
     *   <li>There was only a single short wait, such as during a load peak of the application.
     *   <li>The wait has finished and AWA cannot inspect the pool. A network outage may then have caused the wait.
     * </ul>
     */
    synchronized Optional<Problem> problem() {
        long now = threads.nowNanos();
        Optional<Wait> current =
                waits.stream().filter(wait -> now - wait.nanos() >= SLOW_NANOS).findFirst();
        boolean isWarning = isWarning(now) && (current.isPresent() || isInspectable.getAsBoolean());
        return current.or(() -> lastSlow.filter(ended -> now - ended.nanos() < SHOWN_NANOS))
                .flatMap(wait -> wait.problem().get())
                .map(each -> isWarning
                        ? each
                        : new Problem(each.code(), Severity.INFO, each.subject(), each.message(), each.remedy()));
    }
}
