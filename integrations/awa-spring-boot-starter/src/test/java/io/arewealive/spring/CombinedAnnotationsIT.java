package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Methods that have another annotation that decides when or where they run. */
class CombinedAnnotationsIT {
    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @EnableAsync
    static class WithAsync {}

    @EnableScheduling
    static class WithScheduling {}

    static class Recorder {
        private final BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();

        void called() {
            threads.add(Thread.currentThread());
        }

        boolean wasCalled() {
            return !threads.isEmpty();
        }

        Thread nextThread() throws InterruptedException {
            return threads.poll(1, TimeUnit.MINUTES);
        }
    }

    static class AsyncJob extends Recorder {
        @Async
        @ClusterScheduled(name = "report", cron = "@yearly")
        void report() {
            called();
            throw new IllegalStateException("expected by this test");
        }
    }

    @Test
    void asyncJobRunsOnTheJobThreadButADirectCallStaysAsynchronous() throws InterruptedException {
        var context = applications.start(List.of(WithAsync.class, AsyncJob.class), "awa.first=true");
        AsyncJob job = context.getBean(AsyncJob.class);
        Awa awa = context.getBean(Awa.class);

        awa.jobs().runNow("report").orElseThrow();
        assertTrue(job.nextThread().getName().startsWith("awa-"));
        awaiting().until(() -> awa.status().failingJobs().equals(Set.of("report")));

        job.report();
        assertNotEquals(Thread.currentThread(), job.nextThread());
    }

    static class AsyncTask extends Recorder {
        @Async
        @WhileLeader("relay")
        void relay() {
            called();
        }
    }

    @Test
    void asyncLeaderTaskRunsOnTheThreadThatAwaInterrupts() throws InterruptedException {
        var context = applications.start(List.of(WithAsync.class, AsyncTask.class), "awa.first=true");

        assertEquals(
                "awa-task-web-1-relay",
                context.getBean(AsyncTask.class).nextThread().getName());
    }

    static class AsyncCall {
        @Async
        @LeaderOnly
        void call(Runnable work) {
            work.run();
        }
    }

    @Test
    void asyncLeaderOnlyCallStaysAsynchronousAndKeepsTheLeadership() throws InterruptedException {
        var first = applications.start(List.of(WithAsync.class, AsyncCall.class), "awa.first=true", "awa.lease=10s");
        Leadership leadership = first.getBean(Awa.class).leadership("application");
        assertTrue(leadership.awaitLeadership(Duration.ofMinutes(1)));
        Leadership next = applications
                .start(List.of(), Applications.joining(first), "awa.lease=10s")
                .getBean(Awa.class)
                .leadership("application");
        var steps = new Phaser(2);

        first.getBean(AsyncCall.class).call(steps::arriveAndAwaitAdvance);
        awaiting().until(() -> steps.getArrivedParties() == 1);
        leadership.close();
        boolean overlaps = next.awaitLeadership(Duration.ofSeconds(5));
        steps.forceTermination();

        assertFalse(overlaps);
        assertTrue(next.awaitLeadership(Duration.ofMinutes(1)));
    }

    static class GuardedJob extends Recorder {
        @LeaderOnly
        @ClusterScheduled(name = "report", cron = "@yearly")
        void report() {
            called();
        }
    }

    @Test
    void leaderOnlyJobRunsOnAFollowerButADirectCallIsSkipped() throws InterruptedException {
        var leader = applications.start(List.of(), "awa.first=true", "awa.lease=10s");
        assertTrue(leader.getBean(Awa.class).leadership("application").awaitLeadership(Duration.ofMinutes(1)));
        var follower = applications.start(List.of(GuardedJob.class), Applications.joining(leader), "awa.lease=10s");
        GuardedJob job = follower.getBean(GuardedJob.class);
        Awa awa = follower.getBean(Awa.class);

        job.report();
        assertFalse(job.wasCalled());

        awa.jobs().runNow("report").orElseThrow();
        awaiting().until(() -> awa.status().jobs().get(0).lastSuccess().isPresent());
        assertTrue(job.wasCalled());
    }

    static class ScheduledTwice {
        @Scheduled(cron = "${local:@yearly}")
        @ClusterScheduled(name = "report", cron = "${cluster:@yearly}")
        void report() {}
    }

    @Test
    void startupFailsIfSpringAlsoSchedulesTheJob() {
        var failure = assertThrows(
                IllegalStateException.class,
                () -> applications.start(List.of(WithScheduling.class, ScheduledTwice.class), "awa.first=true"));

        assertTrue(
                failure.getMessage().matches(".*report\\(\\) is also @Scheduled.*remove @Scheduled"),
                failure::toString);
    }

    @ParameterizedTest
    @CsvSource({"false, unrelated=true, 1", "true, local=-, 1", "true, cluster=-, 0"})
    void startupSucceedsIfOnlyOneScheduleIsActive(boolean isScheduling, String property, int jobs) {
        Awa awa = applications
                .start(
                        isScheduling
                                ? List.of(WithScheduling.class, ScheduledTwice.class)
                                : List.of(ScheduledTwice.class),
                        "awa.first=true",
                        property)
                .getBean(Awa.class);

        awaiting().until(() -> awa.status().quorum() && awa.status().jobs().size() == jobs);
        assertFalse(awa.status().problems().toString().contains("@Scheduled"));
    }
}
