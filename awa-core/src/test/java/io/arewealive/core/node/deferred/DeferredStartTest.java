package io.arewealive.core.node.deferred;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cases that an application cannot cause quickly. The starter's DeferredStartIT has the others. */
class DeferredStartTest {

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    private DeferredStart failingStart(Duration maxDelay) {
        var start = new DeferredStart(
                new Threads("a", System::nanoTime),
                maxDelay,
                () -> {
                    throw new NoClassDefFoundError("Missing");
                },
                () -> closed.complete(true));
        start.arm();
        return start;
    }

    @Test
    void startsAfterTheMaximumDelayAndNamesAnError() throws InterruptedException, ExecutionException, TimeoutException {
        DeferredStart start = failingStart(Duration.ofMillis(1));

        assertTrue(closed.get(1, TimeUnit.MINUTES));

        assertEquals(
                "java.lang.NoClassDefFoundError: Missing",
                assertThrows(StartException.class, start::await).getMessage());
    }

    @Test
    void aFullQueueStartsTheNode() {
        DeferredStart start = failingStart(Duration.ofDays(1));

        assertThrows(
                StartException.class, () -> IntStream.range(0, 100_000).forEach(call -> start.whenStarted(node -> {})));
    }
}
