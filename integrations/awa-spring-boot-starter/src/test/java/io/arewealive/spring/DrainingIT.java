package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.spi.ApplicationLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle;
import org.springframework.boot.web.server.GracefulShutdownCallback;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.WebServer;
import org.springframework.context.annotation.Bean;

@ExtendWith(OutputCaptureExtension.class)
class DrainingIT {
    static class Service {
        final CountDownLatch running = new CountDownLatch(1);
        final CountDownLatch draining = new CountDownLatch(1);
        volatile boolean hasFinished;

        @ClusterScheduled(name = "export", fixedRate = "1s")
        void export() throws InterruptedException {
            running.countDown();
            draining.await();
            hasFinished = true;
        }

        @Bean
        WebServerGracefulShutdownLifecycle webServer() {
            return new WebServerGracefulShutdownLifecycle(Mockito.mock(WebServer.class, call -> {
                draining.countDown();
                call.<GracefulShutdownCallback>getArgument(0).shutdownComplete(GracefulShutdownResult.IDLE);
                return null;
            }));
        }
    }

    @Test
    void webServerDrainsWhileTheShutdownWaitsForAJob(CapturedOutput output) throws InterruptedException {
        Service service;
        try (var applications = new Applications()) {
            service = applications
                    .start(List.of(Service.class), "awa.first=true", "awa.lease=1m", "logging.level.root=info")
                    .getBean(Service.class);
            assertTrue(service.running.await(1, TimeUnit.MINUTES));
        }

        assertTrue(service.hasFinished);
        assertTrue(output.getAll().contains("for the job export; jobs are interrupted after 27 s"), output::getAll);
    }

    static class Tenants implements AutoCloseable {
        final CountDownLatch closed = new CountDownLatch(1);

        @Override
        public void close() {
            closed.countDown();
        }
    }

    @Test
    void jobThatIsRegisteredInCodeFinishesBeforeBeansAreClosed() {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (var applications = new Applications()) {
            var context = applications.start(List.of(Tenants.class), "awa.first=true", "awa.lease=1m");
            Tenants tenants = context.getBean(Tenants.class);
            context.getBean(Awa.class).schedule("report", Schedule.every(Duration.ofSeconds(1)), due -> {
                steps.add("begun");
                long seconds = JobOptions.DEFAULT_STOP_TIMEOUT.toSeconds() + 2;
                steps.add(tenants.closed.await(seconds, TimeUnit.SECONDS) ? "closed" : "finished");
            });
            // None of these ends the job.
            context.stop();
            context.start();
            new SpringApplicationBuilder(Tenants.class).parent(context).run().close();
            Applications.awaiting().until(() -> !steps.isEmpty());
        }
        assertEquals(List.of("begun", "finished"), steps);
    }

    /** The cleanup takes a second, unless the bean is closed before. */
    private static void workAndCleanUp(Tenants tenants, List<String> steps) throws InterruptedException {
        try {
            steps.add("begun");
            new CountDownLatch(1).await();
        } finally {
            steps.add(tenants.closed.await(1, TimeUnit.SECONDS) ? "closed" : "cleaned up");
        }
    }

    @ParameterizedTest
    @CsvSource({"task, false", "task, true", "shared task, false", "job, false"})
    void interruptedWorkInCodeEndsBeforeBeansAreClosed(String kind, boolean wasStopped) {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (var applications = new Applications()) {
            var context = applications.start(List.of(Tenants.class, Poller.class), "awa.first=true", "awa.lease=1m");
            context.getBeanFactory().registerDependentBean("awa", context.getBeanNamesForType(Tenants.class)[0]);
            Tenants tenants = context.getBean(Tenants.class);
            Awa node = context.getBean(Awa.class);
            if (kind.endsWith("task")) {
                node.leadership(kind.equals("task") ? "export" : "application")
                        .whileLeader(token -> workAndCleanUp(tenants, steps));
            } else {
                JobOptions options = JobOptions.DEFAULT.withStopTimeout(Duration.ofMillis(100));
                node.schedule(
                        "export",
                        Schedule.every(Duration.ofSeconds(1)),
                        options,
                        run -> workAndCleanUp(tenants, steps));
            }
            Applications.awaiting().until(() -> !steps.isEmpty());
            if (wasStopped) {
                context.stop();
            }
        }
        assertEquals(List.of("begun", "cleaned up"), steps);
    }

    @Test
    void leadershipInCodeIsKeptForRunningCallAndForWorkWithoutTask() throws InterruptedException {
        try (var applications = new Applications()) {
            var context = applications.start(List.of(Poller.class), "awa.first=true", "awa.lease=1m");
            Awa node = context.getBean(Awa.class);
            Leadership polled = node.leadership("polled");
            Leadership shared = node.leadership("application");
            var leadsAtEnd = new CompletableFuture<Boolean>();
            shared.whileLeader(token -> {
                try {
                    new CountDownLatch(1).await();
                } finally {
                    leadsAtEnd.complete(polled.isLeader());
                }
            });
            Applications.awaiting().until(() -> polled.isLeader() && shared.isLeader());
            ShutdownWait wait = context.getBean(ShutdownWait.class);
            var closing = new Thread(context::close);

            context.getBean(Poller.class).poll(() -> {
                closing.start();
                Applications.awaiting().until(() -> !wait.isRunning());
                Applications.awaiting().during(Duration.ofMillis(300)).until(shared::isLeader);
            });

            closing.join(Duration.ofMinutes(1).toMillis());
            assertTrue(leadsAtEnd.getNow(false));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"task", "job"})
    void workThatClosesItsContextIsNeitherInterruptedNorWaitedFor(String kind) throws Exception {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (var applications = new Applications()) {
            var context = applications.start(
                    List.of(Tenants.class),
                    "awa.first=true",
                    "awa.lease=1m",
                    "spring.lifecycle.timeout-per-shutdown-phase=10m");
            Tenants tenants = context.getBean(Tenants.class);
            Awa node = context.getBean(Awa.class);
            node.leadership("export").whileLeader(token -> workAndCleanUp(tenants, steps));
            Applications.awaiting().until(() -> !steps.isEmpty());

            if (kind.equals("task")) {
                node.leadership("exit").whileLeader(token -> context.close());
            } else {
                node.schedule("exit", Schedule.every(Duration.ofSeconds(1)), due -> context.close());
            }

            assertTrue(tenants.closed.await(1, TimeUnit.MINUTES));
        }
        assertEquals(List.of("begun", "cleaned up"), steps);
    }

    static class Poller {
        @LeaderOnly
        void poll(Runnable work) {
            work.run();
        }
    }

    static class Export {
        final Phaser steps = new Phaser(2);

        @ClusterScheduled(name = "export", fixedRate = "1s")
        void export() {
            steps.arriveAndAwaitAdvance();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderThatFinishesAJobHandsOverIfAnotherInstanceCanLead(boolean hasSuccessor) {
        try (var applications = new Applications()) {
            var stopping = applications.start(
                    List.of(Poller.class, Export.class),
                    "awa.first=true",
                    "awa.lease=1m",
                    "spring.lifecycle.timeout-per-shutdown-phase=10m");
            Awa node = stopping.getBean(Awa.class);
            Phaser steps = stopping.getBean(Export.class).steps;
            try {
                Applications.awaiting()
                        .until(() -> steps.getArrivedParties() == 1
                                && node.failover().isLeader("application"));
                var next = hasSuccessor
                        ? applications.start(List.of(Poller.class), Applications.joining(stopping), "awa.lease=1m")
                        : stopping;
                Applications.awaiting()
                        .until(() -> node.status().leaderships().stream()
                                .anyMatch(each -> each.name().equals("application")
                                        && each.candidates().size() == (hasSuccessor ? 2 : 1)));

                stopping.getBean(TaskLifecycle.class).stop();

                var isCalled = new AtomicBoolean();
                Applications.awaiting().untilAsserted(() -> {
                    next.getBean(Poller.class).poll(() -> isCalled.set(true));
                    assertTrue(isCalled.get());
                });
            } finally {
                steps.forceTermination();
            }
        }
    }

    @Test
    void closingARegistrationInterruptsItsRunAlsoDuringTheShutdown() throws InterruptedException {
        try (var applications = new Applications()) {
            Awa node = applications
                    .start(List.of(), "awa.first=true", "awa.lease=1m")
                    .getBean(Awa.class);
            var running = new CountDownLatch(1);
            var job = node.schedule("loop", Schedule.every(Duration.ofSeconds(1)), due -> {
                running.countDown();
                new CountDownLatch(1).await();
            });
            assertTrue(running.await(1, TimeUnit.MINUTES));
            var finishing = new Thread(
                    () -> ((ApplicationLifecycle) node.failover()).finishJobs(Duration.ofHours(1), Duration.ZERO));
            finishing.start();
            Applications.awaiting().until(() -> finishing.getState() == Thread.State.TIMED_WAITING);

            job.close();

            Applications.awaiting().until(() -> !finishing.isAlive());
        }
    }
}
