package io.arewealive.core.packages.records;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R18")
class RestartLimitTest {

    private static final Duration BEFORE_EXPIRY = Duration.ofSeconds(59);
    private static final Duration EXPIRY = Duration.ofSeconds(60);

    @Test
    void limitsRestartsAndResetsCounterAfterLongRun() {
        var count = new RestartLimit(2, EXPIRY).new Count();

        assertTrue(count.isLeft(BEFORE_EXPIRY));
        assertTrue(count.isLeft(BEFORE_EXPIRY));
        assertTrue(count.isLeft(EXPIRY));
        assertTrue(count.isLeft(BEFORE_EXPIRY));
        assertFalse(count.isLeft(BEFORE_EXPIRY));
    }

    @Test
    void limitOfZeroAllowsNoRestart() {
        assertFalse(RestartLimit.NONE.new Count().isLeft(Duration.ofDays(9)));
    }
}
