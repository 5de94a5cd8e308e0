package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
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
}
