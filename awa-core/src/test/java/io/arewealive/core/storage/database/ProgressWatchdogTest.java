package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The watchdog gives up on work that makes no progress. */
class ProgressWatchdogTest {

    @Test
    void returnsTheResultOrException() throws Exception {
        var watchdog = new ProgressWatchdog(Duration.ofMinutes(1), () -> {});

        assertEquals(7, watchdog.run(() -> 7));

        var failure = assertThrows(
                IllegalStateException.class,
                () -> watchdog.run(() -> {
                    throw new OutOfMemoryError("a length of two billion");
                }));
        assertEquals("a length of two billion", failure.getCause().getMessage());
    }

    @Test
    void givesUpStalledWorkWhichEndsAtItsNextHeartbeat() {
        var shortWatchdog = new ProgressWatchdog(Duration.ofMillis(50), () -> {});
        var release = new CountDownLatch(1);
        var ended = new FutureTask<>(() -> "ended");

        assertThrows(
                StoreException.class,
                () -> shortWatchdog.run(() -> {
                    release.await();
                    try {
                        shortWatchdog.heartbeat();
                    } catch (StoreException e) {
                        ended.run();
                    }
                    return 0;
                }));

        release.countDown();
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(ended::isDone);
    }

    @Test
    @Tag("slow")
    void waitsLongerThanTheTimeoutWhileWorkProgresses() throws Exception {
        var watchdog = new ProgressWatchdog(Duration.ofMillis(500), () -> {});
        long enough = Duration.ofMillis(1_200).toNanos();

        long lasted = watchdog.run(() -> {
            long start = System.nanoTime();
            while (System.nanoTime() - start < enough) {
                watchdog.heartbeat();
                Thread.onSpinWait();
            }
            return System.nanoTime() - start;
        });

        assertTrue(lasted >= enough);
    }
}
