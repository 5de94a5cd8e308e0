package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.EventStream;
import io.arewealive.failover.Leadership;
import io.arewealive.kv.KvWrite;
import io.arewealive.spi.ApplicationLifecycle;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlowLeaderWorkIT {

    @TempDir
    Path directory;

    @Test
    void listenerThatKeepsATaskFromStartingIsReportedAndInterruptedByClose() {
        var interrupted = new CompletableFuture<Boolean>();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_996, "blocked")) {
            Leadership leadership = cluster.node("blocked").leadership("import");
            leadership.addListener((leads, token) -> {
                try {
                    new CountDownLatch(leads ? 1 : 0).await();
                } catch (InterruptedException e) {
                    interrupted.complete(true);
                }
            });
            awaiting().until(leadership::isLeader);
            leadership.whileLeader(token -> {});

            awaiting()
                    .until(() -> cluster.node("blocked").status().problems().stream()
                            .anyMatch(problem ->
                                    problem.message().matches("listener of import .* cannot start the tasks .*")));
            cluster.node("blocked").close();
            awaiting().until(interrupted::isDone);
        }
    }

    @Test
    void closeNamesATaskThatIsStillRunning() {
        var steps = new Phaser(2);
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_997, "slow");
                var warnings = new LogLines("closes while a task or listener of export")) {
            cluster.node("slow").leadership("export").whileLeader(token -> steps.arriveAndAwaitAdvance());
            awaiting().until(() -> steps.getArrivedParties() == 1);

            cluster.node("slow").close();
            steps.arrive();

            awaiting().until(() -> warnings.count() == 1);
        }
    }

    @Test
    void closeInterruptsATaskAlthoughTheRulesWereHeldUp() {
        var steps = new Phaser(2);
        var isHeldUp = new AtomicBoolean();
        InstantSource clock = () -> {
            if (Thread.currentThread().getName().startsWith("awa-leadership-") && isHeldUp.getAndSet(false)) {
                steps.arriveAndAwaitAdvance();
            }
            return Instant.now();
        };
        var started = new CompletableFuture<Thread>();
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withClock(clock).startAll(Ports.free(), "late")) {
            cluster.node("late").leadership("export").whileLeader(token -> {
                started.complete(Thread.currentThread());
                new CountDownLatch(1).await();
            });
            awaiting().until(started::isDone);
            isHeldUp.set(true);
            awaiting().until(() -> steps.getArrivedParties() == 1);

            cluster.node("late").close();
            steps.arrive();

            awaiting().until(() -> !started.join().isAlive());
        }
    }

    @Test
    void otherNodeReportsAFailedTask() {
        try (var instances = new Instances()) {
            Awa observer = instances.join("observer");
            instances.join("broken").leadership("import").whileLeader(token -> {
                throw new IllegalStateException("no license");
            });

            awaiting()
                    .until(() -> observer.status().problems().stream()
                            .anyMatch(problem -> problem.subject().equals("leadership import")
                                    && problem.message().matches("the task of import failed on broken: .*no license")));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdownKeepsTheLeadershipForTheStopTimeout(boolean isClosedFirst) throws InterruptedException {
        var steps = new Phaser(2);
        try (var instances = new Instances()) {
            Awa next = instances.join("next");
            Awa closing = instances.join("closing");
            Leadership leadership = closing.leadership("export");
            leadership.whileLeader(token -> steps.arriveAndAwaitAdvance());
            awaiting().until(() -> steps.getArrivedParties() == 1);

            Runnable shutdown = closing::close;
            if (isClosedFirst) {
                leadership.close();
                shutdown = () -> ((ApplicationLifecycle) closing.failover()).finishLeaderTasks(Duration.ofMinutes(5));
            } else {
                leadership.setStopTimeout(Duration.ofMinutes(5));
            }
            var closed = CompletableFuture.runAsync(shutdown, work -> new Thread(work).start());
            boolean overlaps =
                    next.leadership("export").awaitLeadership(Leadership.DEFAULT_STOP_TIMEOUT.plusSeconds(4));
            steps.arrive();

            assertFalse(overlaps);
            awaiting().until(() -> closed.isDone() && next.failover().isLeader("export"));
        }
    }

    @Test
    void lostLockDoesNotClearTheInterruptionOfItsLeaderTask() {
        var steps = new Phaser(2);
        var isStillInterrupted = new CompletableFuture<Boolean>();
        try (var instances = new Instances()) {
            Awa awa = instances.join("nested");
            awa.leadership("import").whileLeader(token -> {
                try {
                    awa.tryRun("batch", Duration.ofMinutes(1), lock -> {
                        steps.arriveAndAwaitAdvance();
                        throw new SQLException("connection lost");
                    });
                } catch (SQLException e) {
                    isStillInterrupted.complete(Thread.currentThread().isInterrupted());
                }
            });
            awaiting().until(() -> steps.getArrivedParties() == 1);
            awa.close();
            steps.arrive();

            awaiting().until(isStillInterrupted::isDone);
            assertTrue(isStillInterrupted.join());
        }
    }

    @Test
    @Tag("long")
    void taskThatDoesNotStopRaisesACriticalAlertWithOrWithoutItsLease() {
        var steps = new Phaser(3);
        try (var instances = new Instances()) {
            Awa observer = instances.join("observer");
            Awa awa = instances.join("stuck");
            awa.leadership("import").whileLeader(token -> {
                awa.by("operator:test")
                        .keyValue()
                        .write(awa.keyValue().newCommandId(), new KvWrite.Revoke(token), Duration.ofMinutes(1));
                steps.arriveAndAwaitAdvance();
            });
            Leadership export = awa.leadership("export");
            export.whileLeader(token -> steps.arriveAndAwaitAdvance());
            awaiting().until(() -> steps.getArrivedParties() == 2);

            export.close();
            Leadership next = observer.leadership("export");

            awaiting()
                    .atMost(Duration.ofMinutes(2))
                    .until(
                            () -> observer.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                                    .filter(event -> event.severity() == Severity.CRITICAL
                                            && event.details()
                                                    .containsValue(ProblemCode.LEADER_TASK_NOT_STOPPED.word()))
                                    .map(event -> event.message().replaceFirst(":.*", ""))
                                    .sorted()
                                    .toList(),
                            List.of("leadership export on stuck", "leadership import on stuck")::equals);
            assertFalse(next.isLeader());
            steps.forceTermination();
            awaiting().until(next::isLeader);
        }
    }

    /** The pause is 1, 2, 4 and 8 seconds, and would continue with 16, 32 and 60 after the long attempt. */
    @Test
    @Tag("long")
    void pauseOfATaskStartsOverWhenItHasWorkedForAMinute() {
        var attempts = new AtomicInteger();
        var hasWorked = new AtomicBoolean();
        try (var instances = new Instances()) {
            instances.join("nightly").leadership("import").whileLeader(token -> {
                if (attempts.incrementAndGet() == 5) {
                    hasWorked.set(!new CountDownLatch(1).await(1, TimeUnit.MINUTES));
                }
                throw new IllegalStateException("connection reset");
            });
            awaiting().atMost(Duration.ofMinutes(3)).untilTrue(hasWorked);

            awaiting().atMost(Duration.ofMinutes(1)).until(() -> attempts.get() >= 8);
        }
    }
}
