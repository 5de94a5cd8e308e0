package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("C18")
class JobThreadReuseTest {

    /** Stands for a transaction that is bound to its thread. */
    private static final ThreadLocal<String> TRANSACTION = new ThreadLocal<>();

    private record Run(Instant due, long token) implements JobRun {
        @Override
        public int attempt() {
            return 1;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noRunInheritsWhatAFailedOrInterruptedOneHasLeft(boolean fails) throws InterruptedException {
        var ended = new Semaphore(0);
        Set<String> inherited = ConcurrentHashMap.newKeySet();
        try (var threads = new Threads("n1", System::nanoTime)) {
            var jobs = new JobThreads(threads, (name, thrown) -> ended.release(), name -> {});
            jobs.put(
                    "report",
                    new JobThreads.Task(
                            run -> {
                                inherited.add(String.valueOf(TRANSACTION.get()));
                                TRANSACTION.set("abandoned");
                                if (fails) {
                                    throw new IllegalStateException("planted");
                                }
                                jobs.interrupt("report");
                            },
                            JobOptions.DEFAULT));
            for (int round = 0; round < 10; round++) {
                jobs.begin("report", new Run(Instant.EPOCH, round));
                assertTrue(ended.tryAcquire(1, TimeUnit.MINUTES));
            }
            jobs.removeAll();
        }
        assertEquals(Set.of("null"), inherited);
    }
}
