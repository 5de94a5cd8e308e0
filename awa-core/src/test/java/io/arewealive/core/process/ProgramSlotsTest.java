package io.arewealive.core.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgramSlotsTest {
    private final ProgramSlots slots = new ProgramSlots(1, 1);

    @Test
    void callerWaitsForASlotUnlessTheQueueIsFull() throws Exception {
        slots.acquire();
        FutureTask<Boolean> waiting = acquisition();
        var unused = enqueue(waiting);

        var rejected = assertThrows(RejectedExecutionException.class, slots::acquire);
        slots.release();

        assertEquals("1 programs are already running, and 1 are waiting", rejected.getMessage());
        assertTrue(waiting.get(1, TimeUnit.MINUTES));
    }

    @Test
    void interruptedCallerLeavesTheQueue() throws Exception {
        slots.acquire();
        Thread canceled = enqueue(acquisition());
        canceled.interrupt();
        canceled.join();

        FutureTask<Boolean> next = acquisition();
        var unused = enqueue(next);
        slots.release();

        assertTrue(next.get(1, TimeUnit.MINUTES));
    }

    private FutureTask<Boolean> acquisition() {
        return new FutureTask<>(() -> {
            slots.acquire();
            return true;
        });
    }

    private static Thread enqueue(Runnable acquisition) {
        var thread = new Thread(acquisition);
        thread.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }
}
