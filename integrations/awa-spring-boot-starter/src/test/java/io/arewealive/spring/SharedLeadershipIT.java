package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SharedLeadershipIT {
    static class Service {
        private final Semaphore tenures = new Semaphore(0);

        Semaphore tenures() {
            return tenures;
        }

        @WhileLeader("relay")
        void relay() throws InterruptedException {
            tenures.release();
            new CountDownLatch(1).await();
        }

        @LeaderOnly("relay")
        void call(Executable work) throws Throwable {
            work.execute();
        }
    }

    @Test
    void nextTenureWaitsForARunningCall() throws Throwable {
        try (var applications = new Applications()) {
            var context = applications.start(List.of(Service.class), "awa.first=true", "awa.lease=10s");
            Service service = context.getBean(Service.class);
            assertTrue(service.tenures().tryAcquire(1, TimeUnit.MINUTES));

            service.call(() -> {
                context.getBean(Awa.class).failover().leadership("relay").resign();
                assertFalse(service.tenures().tryAcquire(3, TimeUnit.SECONDS));
            });

            awaiting().until(service.tenures()::tryAcquire);
        }
    }

    static class Poller {
        @LeaderOnly("relay")
        void call(Executable work) throws Throwable {
            work.execute();
        }
    }

    @Test
    void nextLeaderWaitsForARunningCallWithoutALeaderTask() throws Throwable {
        try (var applications = new Applications()) {
            var first = applications.start(List.of(Poller.class), "awa.first=true", "awa.lease=10s");
            Leadership leadership = first.getBean(Awa.class).leadership("relay");
            assertTrue(leadership.awaitLeadership(Duration.ofMinutes(1)));
            Leadership next = applications
                    .start(List.of(Poller.class), Applications.joining(first), "awa.lease=10s")
                    .getBean(Awa.class)
                    .leadership("relay");

            first.getBean(Poller.class).call(() -> {
                leadership.close();
                assertFalse(next.awaitLeadership(Duration.ofSeconds(5)));
            });

            assertTrue(next.awaitLeadership(Duration.ofMinutes(1)));
        }
    }

    static class SlowTask {
        final Phaser steps = new Phaser(2);

        @WhileLeader("relay")
        void relay() {
            steps.arriveAndAwaitAdvance();
        }
    }

    @Test
    void shutdownTimeoutDoesNotLimitTheWaitForALeaderTask() throws InterruptedException {
        try (var applications = new Applications()) {
            var first = applications.start(
                    List.of(SlowTask.class), "awa.first=true", "spring.lifecycle.timeout-per-shutdown-phase=100ms");
            Phaser steps = first.getBean(SlowTask.class).steps;
            Awa other =
                    applications.start(List.of(), Applications.joining(first)).getBean(Awa.class);
            awaiting()
                    .until(() -> steps.getArrivedParties() == 1
                            && other.failover().leaderOf("relay").isPresent());
            Leadership next = other.leadership("relay");

            first.getBean(Awa.class).leadership("relay").close();
            boolean overlaps = next.awaitLeadership(Duration.ofSeconds(5));
            steps.forceTermination();

            assertFalse(overlaps);
            assertTrue(next.awaitLeadership(Duration.ofMinutes(1)));
        }
    }
}
