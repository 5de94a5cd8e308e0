package io.arewealive.core.storage.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolWaitsTest {
    private static final long MILLI = 1_000_000;
    private static final Problem WAIT =
            new Problem(ProblemCode.POOL_EXHAUSTED, Severity.WARNING, "discovery", "AWA waits", "enlarge the pool");

    private final AtomicLong nanos = new AtomicLong();
    private boolean isInspectable = true;
    private final PoolWaits waits = new PoolWaits(new Threads("a", nanos::get), () -> isInspectable);

    /** Each step is a wait of so many milliseconds or, with a minus sign, such a time without one. */
    @ParameterizedTest
    @CsvSource({
        "700, ''",
        "800, info",
        "800 800, info",
        "800 800 800, warning",
        "800 -70000 800 -70000 800, info",
        "5000, warning",
        "5000 800 -110000, warning",
        "5000 -100000 800 -30000, info",
        "5000 -120000, ''"
    })
    void onlyLongOrRepeatedWaitsAreAWarning(String steps, String expected) throws SQLException {
        waitFor(9_000); // the first request starts the pool
        for (String step : steps.split(" ", -1)) {
            long millis = Long.parseLong(step);
            if (millis < 0) {
                nanos.addAndGet(-millis * MILLI);
            } else {
                waitFor(millis);
            }
        }

        assertEquals(
                expected, waits.problem().map(each -> Words.of(each.severity())).orElse(""));
    }

    @Test
    void poolThatCannotBeInspectedIsAWarningOnlyDuringTheWait() throws SQLException {
        isInspectable = false;
        waitFor(0);

        Optional<Problem> during = waits.measure(
                () -> {
                    nanos.addAndGet(45_000 * MILLI);
                    return waits.problem();
                },
                () -> Optional.of(WAIT));

        assertEquals(Optional.of(WAIT), during);
        assertEquals(Optional.of(Severity.INFO), waits.problem().map(Problem::severity));
    }

    private void waitFor(long millis) throws SQLException {
        waits.measure(() -> nanos.addAndGet(millis * MILLI), () -> Optional.of(WAIT));
    }
}
