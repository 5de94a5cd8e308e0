package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.internal.show.Masking;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobThreadsTest {
    private static final JobRun RUN = new JobDecision.Begin("report", Instant.EPOCH, 1, 7);

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Threads threads = new Threads("test", System::nanoTime);
    private final JobThreads jobs =
            new JobThreads(threads, (name, thrown) -> events.add("ended"), name -> events.add("declined"));
    private final Semaphore gate = new Semaphore(0);

    JobThreadsTest() {
        jobs.put(
                "report",
                new JobThreads.Task(
                        run -> {
                            events.add("started");
                            try {
                                new CountDownLatch(1).await();
                            } finally {
                                events.add("interrupted");
                                gate.acquireUninterruptibly();
                            }
                        },
                        JobOptions.DEFAULT));
    }

    @AfterEach
    void close() {
        gate.release();
        jobs.removeAll();
        threads.close();
    }

    @Test
    void interruptedRunEndsOnlyWhenItsTaskHasReturned() throws InterruptedException {
        jobs.begin("report", RUN);
        assertEquals("started", next());

        jobs.interrupt("report");

        assertEquals("interrupted", next());
        assertNull(events.poll());
        gate.release();
        assertEquals("ended", next());
    }

    @Test
    void runThatIsInterruptedBeforeItsThreadStartsNeverBegins() throws InterruptedException {
        synchronized (jobs) {
            jobs.begin("report", RUN);
            jobs.interrupt("report");
        }

        assertEquals("declined", next());
    }

    private String next() throws InterruptedException {
        return events.poll(1, TimeUnit.MINUTES);
    }

    @Test
    void masksFailureBeforeTruncatingIt() throws InterruptedException {
        String secret = "s3cret-".repeat(200);
        try (var masking = new Threads("test", System::nanoTime, new Masking(Stream.of(secret)))) {
            var failing = new JobThreads(masking, (name, thrown) -> events.add(thrown.orElse("")), name -> {});
            failing.put(
                    "report",
                    new JobThreads.Task(
                            run -> {
                                throw new IllegalStateException("jdbc:postgresql://db/o?password=p4ss or " + secret);
                            },
                            JobOptions.DEFAULT));

            failing.begin("report", RUN);

            assertEquals("java.lang.IllegalStateException: jdbc:postgresql://db/o?password=****** or ******", next());
            failing.removeAll();
        }
    }
}
