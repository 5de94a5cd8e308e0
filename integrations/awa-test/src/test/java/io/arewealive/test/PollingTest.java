package io.arewealive.test;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollingTest {

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void repeatsUntilSuccessWithUnlimitedTimeout() throws InterruptedException {
        assertEquals(
                3, Polling.until(attempts::incrementAndGet, count -> count == 3, Duration.ofSeconds(Long.MAX_VALUE)));
    }

    @Test
    void attemptsOnceWithoutTime() throws InterruptedException {
        assertEquals(1, Polling.until(attempts::incrementAndGet, count -> count == 3, Duration.ZERO));
    }
}
