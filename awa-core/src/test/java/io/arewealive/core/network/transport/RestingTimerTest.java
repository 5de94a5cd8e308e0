package io.arewealive.core.network.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.network.setup.ChannelThreads;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.util.ThreadPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RestingTimerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final RestingTimer timer =
            new RestingTimer(new ThreadPool(), new ChannelThreads("n", new Threads("n", nanos::get)), nanos::get);
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void stop() {
        timer.stop();
    }

    @Test
    void postponesPeriodicTasksTogetherAtRestUntilItIsWoken() {
        nanos.set(RestingTimer.AWAKE.toNanos() - 1);
        repeat(runs::incrementAndGet);
        assertEquals(1, timer.size(), "awake");

        nanos.incrementAndGet();
        for (int i = 0; i < 3; i++) {
            repeat(runs::incrementAndGet);
        }
        assertEquals(2, timer.size(), "one task releases all three");

        timer.wake();
        assertEquals(5, timer.size());
        repeat(runs::incrementAndGet);
        assertEquals(6, timer.size(), "awake again");
    }

    @Test
    void neverPostponesSingleAndSteadyTasks() {
        nanos.set(RestingTimer.AWAKE.toNanos());
        for (int i = 0; i < 3; i++) {
            repeat((RestingTimer.Steady) runs::incrementAndGet);
            Future<?> unused = timer.schedule(runs::incrementAndGet, 1, TimeUnit.MILLISECONDS, false);
        }
        assertEquals(6, timer.size());
    }

    @Test
    @Tag("slow")
    void stillRunsPostponedTasks() {
        nanos.set(RestingTimer.AWAKE.toNanos());
        timer.start();
        repeat(runs::incrementAndGet);

        await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() > 0);

        assertTrue(runs.get() < 10, runs + " runs of a task with an interval of 1 ms");
    }

    private void repeat(Runnable task) {
        Future<?> unused = timer.scheduleWithFixedDelay(task, 1, 1, TimeUnit.MILLISECONDS, false);
    }
}
