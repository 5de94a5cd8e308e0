package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RunningCallsTest {
    @Test
    void callsThatBeginDuringTheShutdownAdmitNoFurtherOnes() {
        var calls = new RunningCalls();
        var hasRun = new AtomicBoolean();
        assertTrue(calls.close().isDone());

        calls.runEvenIfClosed("late", () -> calls.run("later", () -> hasRun.set(true)));

        assertFalse(hasRun.get());
    }

    @Test
    void shutdownWaitsForTheLastOfSeveralCallsWithOneName() {
        var calls = new RunningCalls();
        calls.run("poll", () -> {
            assertThrows(
                    IllegalStateException.class,
                    () -> calls.run("poll", () -> {
                        throw new IllegalStateException("planted");
                    }));
            assertFalse(calls.close().isDone());
        });
        assertTrue(calls.close().isDone());
    }

    @Test
    void runningCallMayMakeAnyNumberOfFurtherOnesDuringTheShutdown() {
        var calls = new RunningCalls();
        var count = new AtomicInteger();
        calls.run("outer", () -> {
            assertFalse(calls.close().isDone());
            calls.run("inner", count::incrementAndGet);
            calls.run("inner", count::incrementAndGet);
        });
        calls.run("late", count::incrementAndGet);
        assertEquals(2, count.get());
    }
}
