package io.arewealive.core.base.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallbackPoolTest {

    private final Threads threads = new Threads("pool", System::nanoTime);
    private volatile boolean isOutOfThreads;
    private final CallbackPool pool = new CallbackPool(threads, true, thread -> {
        if (isOutOfThreads) {
            throw new OutOfMemoryError("no thread");
        }
        thread.start();
    });

    @AfterEach
    void closingEndsAllThreads() {
        pool.close();
        awaiting().until(() -> liveThreads() == 0);
    }

    @Test
    void noCallWaitsForAnotherAndFewThreadsRemain() {
        for (int calls : new int[] {50, 2, 5, 50, 3}) {
            var all = new Phaser(calls);
            for (int i = 0; i < calls; i++) {
                pool.execute("call", null, all::arriveAndAwaitAdvance);
            }

            awaiting().until(() -> all.getPhase() == 1 && liveThreads() <= 2);
        }
    }

    @Test
    void callInheritsNeitherInterruptionNorNameNorClassLoader() {
        List<String> seen = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 200; i++) {
            pool.execute("call", null, () -> {
                Thread thread = Thread.currentThread();
                seen.add(thread.getName() + " " + thread.isInterrupted() + " " + thread.getContextClassLoader());
                thread.setName("changed");
                thread.setContextClassLoader(getClass().getClassLoader());
                thread.interrupt();
                throw new IllegalStateException("fails, too");
            });
        }

        awaiting().until(() -> seen.size() == 200);
        assertEquals(Set.of("call false null"), Set.copyOf(seen));
    }

    @Test
    void withoutAThreadACallFailsOrWaits() {
        List<String> seen = new CopyOnWriteArrayList<>();
        isOutOfThreads = true;
        pool.execute("listener", null, () -> seen.add("notified"));
        pool.execute("job", null, () -> seen.add("ran"), failure -> seen.add(failure.getMessage()));

        isOutOfThreads = false;
        pool.provideThread();

        awaiting().until(() -> seen, List.of("no thread", "notified")::equals);
    }

    @Test
    @SuppressWarnings("ThreadLocalUsage") // no other test may see it
    void callDoesNotSeeTheContextOfItsCaller() {
        var tenant = new InheritableThreadLocal<String>();
        var seen = new CompletableFuture<String>();
        tenant.set("caller");

        pool.execute("call", null, () -> seen.complete(String.valueOf(tenant.get())));

        awaiting().until(seen::isDone);
        assertEquals("null", seen.join());
    }

    private static ConditionFactory awaiting() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }

    private long liveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(threads::owns)
                .count();
    }
}
