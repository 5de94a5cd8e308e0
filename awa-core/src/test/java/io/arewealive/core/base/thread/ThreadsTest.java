package io.arewealive.core.base.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(120)
class ThreadsTest {

    private static final String NAME = "io.arewealive.core.base.thread.test";

    private final AtomicLong nanos = new AtomicLong();
    private final Threads threads = new Threads("n", nanos::get);
    private final BlockingAppender appender = new BlockingAppender();
    private final Logger logger = (Logger) LoggerFactory.getLogger(NAME);

    @BeforeEach
    void startThreads() {
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        threads.start();
    }

    @AfterEach
    void close() {
        appender.release.countDown();
        threads.close();
        logger.detachAppender(appender);
    }

    @Test
    void restartsFailedWorkAndReportsItForTenMinutes() throws Exception {
        var starts = new AtomicInteger();
        Thread thread = threads.restarting("lasting", () -> {
            if (starts.incrementAndGet() < 3) {
                throw new AssertionError("planted");
            }
        });

        thread.start();
        thread.join();

        assertEquals(3, starts.get());
        var problem = threads.problems().get(0);
        assertEquals(Severity.WARNING, problem.severity());
        assertEquals("lasting failed 2 times and continues: java.lang.AssertionError: planted", problem.message());
        nanos.addAndGet(Duration.ofMinutes(10).toNanos());
        assertEquals(List.of(), threads.problems());
    }

    @Test
    void callsHandlerOfCriticalWorkDespiteLackOfMemory() throws Exception {
        var tries = new AtomicInteger();
        BlockingQueue<Throwable> handled = new LinkedBlockingQueue<>();
        var end = new StackOverflowError("planted");
        Thread thread = threads.critical(
                "vital",
                () -> {
                    throw end;
                },
                failure -> {
                    if (tries.incrementAndGet() < 3) {
                        throw new OutOfMemoryError("planted");
                    }
                    handled.add(failure);
                });

        thread.start();
        thread.join();

        assertEquals(List.of(end), new ArrayList<>(handled));
    }

    @Test
    void executorContinuesAfterErrorAndReportsIt() throws Exception {
        var pool = new RejectingExecutor(
                threads.factory("pool"),
                1,
                1,
                Duration.ofSeconds(5),
                new LinkedBlockingQueue<>(),
                new ThreadPoolExecutor.AbortPolicy());
        var done = new CountDownLatch(1);

        pool.execute(() -> {
            throw new AssertionError("planted");
        });
        pool.execute(done::countDown);

        assertTrue(done.await(60, TimeUnit.SECONDS));
        pool.shutdown();
        assertTrue(pool.awaitTermination(10, TimeUnit.SECONDS));
        assertEquals(1, threads.problems().size());
    }

    @Test
    void refusesWorkIfNoThreadCanBeCreated() {
        var pool = new RejectingExecutor(
                work -> {
                    throw new OutOfMemoryError("unable to create native thread");
                },
                0,
                5,
                Duration.ofSeconds(5),
                new SynchronousQueue<>(),
                new ThreadPoolExecutor.AbortPolicy());

        assertThrows(RejectedExecutionException.class, () -> pool.execute(() -> {}));
    }

    @Test
    void nodeThreadsNeverWaitForTheLogAndDropExcessLines() throws Exception {
        int lines = LogLineQueue.MAX_LINES + 501;
        AsyncLogger log = AsyncLogger.named(NAME);

        Thread thread = threads.restarting("writing", () -> {
            log.info("line {}", 0);
            appender.awaitBlocked();
            for (int i = 1; i < lines; i++) {
                log.info("line {}", i);
            }
        });
        thread.start();
        thread.join(); // although the log is blocked

        assertEquals(0, appender.lines.size());
        appender.release.countDown();
        for (int i = 0; i <= LogLineQueue.MAX_LINES; i++) {
            assertEquals("line " + i, appender.next());
        }
    }

    @Test
    void queuedLineKeepsItsException() throws Exception {
        appender.release.countDown();

        threads.restarting("writing", () -> AsyncLogger.named(NAME).warn("step {}", 1, new AssertionError("planted")))
                .start();

        assertEquals("step 1", appender.next());
        assertInstanceOf(AssertionError.class, throwableOf(appender.last));
    }

    @Test
    void threadsOfTheCallerWriteDirectly() {
        appender.release.countDown();

        AsyncLogger.named(NAME).info("by {}", "itself");

        assertEquals("by itself", appender.lines.poll());
    }

    @Test
    void reportsNumberOfDroppedLinesAfterTheOthers() throws Exception {
        BlockingQueue<String> written = new LinkedBlockingQueue<>();
        var lines = new LogLineQueue(dropped -> written.add(dropped + " dropped"));
        for (int i = 0; i < LogLineQueue.MAX_LINES + 7; i++) {
            int number = i;
            lines.add(() -> written.add("line " + number));
        }
        Thread writer = Threads.helper("writer", lines::write);

        writer.start();
        for (int i = 0; i < LogLineQueue.MAX_LINES; i++) {
            assertEquals("line " + i, written.poll(10, TimeUnit.SECONDS));
        }
        assertEquals("7 dropped", written.poll(10, TimeUnit.SECONDS));
        lines.add(() -> written.add("again"));
        lines.close(writer);

        assertEquals("again", written.poll());
        assertFalse(writer.isAlive());
    }

    private static Throwable throwableOf(ILoggingEvent event) {
        return ((ch.qos.logback.classic.spi.ThrowableProxy) event.getThrowableProxy()).getThrowable();
    }

    /** A log appender that blocks until the test releases it. */
    private static final class BlockingAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

        private final CountDownLatch blocked = new CountDownLatch(1);
        private final CountDownLatch release = new CountDownLatch(1);
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        private volatile ILoggingEvent last;

        void awaitBlocked() {
            try {
                blocked.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        String next() throws InterruptedException {
            return lines.poll(10, TimeUnit.SECONDS);
        }

        @Override
        protected void append(ILoggingEvent event) {
            blocked.countDown();
            try {
                release.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            last = event;
            lines.add(event.getFormattedMessage());
        }
    }
}
