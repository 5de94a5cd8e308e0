package io.arewealive.standalone.command.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.standalone.command.server.MemoryTrimmer.Result;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the server pauses for a full collection in order to return memory. */
class MemoryTrimmerTest {

    private static final int SPINNING_THREADS_PER_CORE = 10;
    private static final Duration DEFAULT_SUSPECT_TIMEOUT = Duration.ofMillis(600);

    @Test
    void doesNotCollectIfTheHeapCannotShrink() {
        try (var trimmer = new MemoryTrimmer(() -> DEFAULT_SUSPECT_TIMEOUT)) {
            assertEquals(Result.NOT_NEEDED, trimmer.trim(Runtime.getRuntime().maxMemory()));
        }
    }

    @Test
    @Tag("slow")
    void postponesTheCollectionUntilTheMachineIsNoLongerOverloaded() throws InterruptedException {
        try (var trimmer = new MemoryTrimmer(() -> DEFAULT_SUSPECT_TIMEOUT)) {
            assertEquals(Result.POSTPONED, trimDuringOverload(trimmer));

            await().atMost(Duration.ofMinutes(2)).until(() -> trimmer.trim(0) == Result.TRIMMED);
        }
    }

    /** A collection needs 50 ms of CPU time, which takes up to 200 ms with a third of a core, and 500 ms with a tenth. */
    @ParameterizedTest
    @CsvSource({"200, 600, TRIMMED", "500, 600, POSTPONED", "500, 3000, POSTPONED", "200, 180, POSTPONED"})
    @Tag("slow")
    void acceptsAModeratePauseAfterFiveMinutes(long pauseMillis, long suspectMillis, Result expected) {
        try (var trimmer =
                new MemoryTrimmer(() -> Duration.ofMillis(suspectMillis), limit -> pauseMillis > limit.toMillis())) {
            for (int attempt = 0; attempt < 15; attempt++) {
                assertEquals(Result.POSTPONED, trimmer.trim(0));
            }

            assertEquals(expected, trimmer.trim(0));
        }
    }

    private static Result trimDuringOverload(MemoryTrimmer trimmer) throws InterruptedException {
        int count = SPINNING_THREADS_PER_CORE * Runtime.getRuntime().availableProcessors();
        var started = new CountDownLatch(count);
        var isOver = new AtomicBoolean();
        try {
            for (int i = 0; i < count; i++) {
                new Thread(() -> spin(started, isOver), "spin-" + i).start();
            }
            started.await();
            return trimmer.trim(0);
        } finally {
            isOver.set(true);
        }
    }

    private static void spin(CountDownLatch started, AtomicBoolean isOver) {
        started.countDown();
        while (!isOver.get()) {
            Thread.onSpinWait();
        }
    }
}
