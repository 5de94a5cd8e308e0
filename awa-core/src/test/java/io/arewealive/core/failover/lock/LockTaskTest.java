package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvWrite;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Running a task under a lock. */
class LockTaskTest extends LocksFixture {

    @ParameterizedTest
    @CsvSource({"unknown, 11000", "revoked, 4000", "forgotten, 4000", "closed, 3000"})
    void taskIsInterruptedBeforeItsLockEnds(String event, long millis) {
        script.put(3_000L, () -> {
            switch (event) {
                case "unknown" -> fates.addAll(Collections.nCopies(15, Fate.LOST));
                case "revoked" -> write(new KvWrite.Revoke(1));
                case "forgotten" -> freshness.leasesLost(nanos);
                default -> locks.beginClose();
            }
        });

        assertThrows(InterruptedException.class, () -> runFor(30));

        assertEquals(millis, millis());
        assertFalse(Thread.interrupted());
        settleAfter(0);
        assertEquals(event.equals("unknown") ? List.of("report") : List.of(), expired);
        assertEquals(List.of(), store.leases(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lossOfTheLockDoesNotSwallowTheInterruptionOfALeaderTask(boolean isLeadershipLost) throws Exception {
        var task = new FutureTask<>(() -> {
            Thread caller = Thread.currentThread();
            CompletableFuture.runAsync(caller::interrupt).join(); // an earlier one, which the task has handled
            Threads.clearInterrupt();
            script.put(1_000L, () -> {
                CompletableFuture.runAsync(locks::beginClose).join();
                if (isLeadershipLost) {
                    CompletableFuture.runAsync(caller::interrupt).join();
                }
            });
            assertThrows(InterruptedException.class, () -> runFor(30));
            return Thread.interrupted();
        });

        new Threads("test", () -> nanos).factory("task").newThread(task).start();

        assertEquals(isLeadershipLost, task.get(1, TimeUnit.MINUTES));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 9000", "2, 2, 11000"})
    void timeOfATaskCountsFromTheLastConfirmedRequest(int delay, int confirmed, long millis) {
        delaySeconds.addAll(Collections.nCopies(confirmed, delay));
        fates.addAll(Collections.nCopies(confirmed, Fate.CONFIRMED));
        fates.addAll(Collections.nCopies(99, Fate.LOST));

        assertThrows(InterruptedException.class, () -> runFor(30));

        assertEquals(millis, millis());
    }

    @Test
    void taskKeepsItsLockUntilItEnds() throws Exception {
        script.put(29_000L, () -> {
            assertEquals(14, store.term(1).orElseThrow().renewals());
            assertFalse(locks.isDone());
            assertInstanceOf(
                    LockAttempt.LockedElsewhere.class,
                    locks.request("report", TIME).attempt());
        });

        assertInstanceOf(LockAttempt.Acquired.class, runFor(30));

        assertEquals(List.of(30_000L, nanos), List.of(millis(), tickNanos));
        assertTrue(locks.isDone() && store.leases(1).isEmpty());
    }

    @Test
    void runningTaskIsUnfinishedUnlessItClosesTheNodeItself() throws Exception {
        Supplier<List<String>> askFromAnotherThread =
                () -> CompletableFuture.supplyAsync(locks::unfinished).join();
        Map<String, List<String>> unfinished = new HashMap<>();
        script.put(500L, () -> {
            unfinished.put("own thread", locks.unfinished());
            unfinished.put("other thread", askFromAnotherThread.get());
        });

        runFor(1);

        assertEquals(Map.of("own thread", List.of(), "other thread", List.of("report")), unfinished);
        assertEquals(List.of(), askFromAnotherThread.get());
    }
}
