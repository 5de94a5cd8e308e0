package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the threads of the application see of a leadership. The test plays the rules and the clock. */
@Tag("C2")
@Tag("C8")
class ParticipationTest {
    private static final LeaderRecord HOLDER = new LeaderRecord(
            new NodeId(new UUID(1, 1)), "a", 1, "", Instant.EPOCH, Optional.empty(), List.of(), Optional.empty());

    private final AtomicLong nanos = new AtomicLong();
    private final Threads threads = new Threads("participant", nanos::get);

    /** The reports to the rules. After a loss, the only one is that the work has stopped. */
    private final BlockingQueue<Runnable> reports = new LinkedBlockingQueue<>();

    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final Semaphore gate = new Semaphore(0);
    private final LeadershipController controller = new LeadershipController(
            threads,
            new ControllerContext(1, null, null, null, Optional.empty(), nanos::get, () -> Instant.EPOCH),
            null,
            (name, confirmedNanos) -> {},
            new LeadershipController.RuleThread() {
                @Override
                public void begin() {}

                @Override
                public void submit(Runnable fact) {
                    reports.add(fact);
                }
            });
    private final Participation part = controller.participate("task", LeadershipOptions.DEFAULT);

    @AfterEach
    void close() {
        gate.release(10);
        controller.callbacks().close();
        threads.close();
    }

    @Test
    void leadershipEndsWithItsTimeEvenIfTheRulesAreLate() {
        part.acquired(7, 100, HOLDER);

        nanos.set(99);
        assertEquals(List.of(OptionalLong.of(7), Duration.ofNanos(1)), List.of(part.token(), part.left()));
        nanos.set(100);
        assertEquals(List.of(OptionalLong.empty(), Duration.ZERO), List.of(part.token(), part.left()));
        assertFalse(controller.isLeader("task"));
    }

    @Test
    void lossAndCloseEndItAtOnce() {
        part.acquired(7, 100, HOLDER);
        part.lost(7);
        assertEquals(List.of(false, Duration.ZERO), List.of(part.isLeader(), part.left()));

        part.acquired(8, 50, HOLDER);
        assertEquals(Duration.ofNanos(50), part.left());
        part.close();
        assertFalse(part.isLeader());
    }

    @Test
    @Tag("slow")
    void stopIsReportedOnlyWhenTheTaskHasEndedHoweverLongThatTakes() throws InterruptedException {
        part.whileLeader(this::slowTask);
        part.acquired(7, 100, HOLDER);
        assertEquals("started", next(calls));

        lose();

        assertEquals("interrupted", next(calls));
        assertStopWaitsForTheGate(Duration.ofSeconds(6)); // the task is named in the log after 5 s
    }

    @Test
    void longRunThatALeaderChangeStopsResetsTheBackoff() throws InterruptedException {
        Participation observed = spy(part);
        var run = new LeaderTaskRun(observed, this::failUnlessTokenIsTwo, threads);

        for (long token = 1; token <= 3; token++) {
            run.leadershipChanging(token, Optional.empty());
            run.changed(true, token);
            if (token == 2) {
                assertEquals("started", next(calls));
                nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            } else {
                verify(observed, timeout(60_000)).taskFailed(contains("token " + token), any(), any());
            }
            run.leadershipChanging(0, Optional.empty());
            run.changed(false, token);
        }

        verify(observed, times(2)).taskFailed(any(), any(), eq(Duration.ofSeconds(1)));
    }

    private void failUnlessTokenIsTwo(long token) throws InterruptedException {
        if (token != 2) {
            throw new IllegalStateException("token " + token);
        }
        calls.add("started");
        gate.acquire();
    }

    @Test
    void blockedListenerDelaysTheReleaseButNotTheInterruption() throws InterruptedException {
        part.whileLeader(this::slowTask);
        part.addListener(this::slowListener);
        part.acquired(7, 100, HOLDER);
        String first = next(calls);
        assertEquals(Set.of("started", "notified"), Set.of(first, next(calls)));

        lose();

        assertEquals("interrupted", next(calls));
        assertStopWaitsForTheGate(Duration.ZERO);
    }

    @Test
    void taskDoesNotStartAfterALossThatHasOvertakenItsNotification() throws InterruptedException {
        part.addListener(this::slowListener);
        part.whileLeader(token -> calls.add("started"));
        part.acquired(7, 100, HOLDER);
        assertEquals("notified", next(calls));

        lose();
        assertStopWaitsForTheGate(Duration.ZERO);

        assertNull(calls.poll());
    }

    @Test
    void listenerThatIsRemovedDuringItsCallIsStillAwaited() throws InterruptedException {
        LeadershipListener listener = this::slowListener;
        part.addListener(listener);
        part.acquired(7, 100, HOLDER);
        assertEquals("notified", next(calls));
        part.removeListener(listener);

        lose();

        assertStopWaitsForTheGate(Duration.ZERO);
    }

    @Test
    void stopIsReportedOnlyWhenAllCallsHaveReturned() {
        assertEquals(Optional.empty(), part.beginCall());
        part.acquired(7, 100, HOLDER);
        Registration first = part.beginCall().orElseThrow();
        Registration second = part.beginCall().orElseThrow();

        lose();
        assertEquals(Optional.empty(), part.beginCall());
        first.close();
        first.close();
        assertEquals(0, reports.size());

        second.close();
        assertEquals(1, reports.size());
    }

    private void lose() {
        reports.clear();
        part.lost(7);
    }

    private void assertStopWaitsForTheGate(Duration time) throws InterruptedException {
        assertNull(reports.poll(time.toMillis(), TimeUnit.MILLISECONDS));
        gate.release(10);
        next(reports);
    }

    private void slowTask(long token) {
        calls.add("started");
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            calls.add("interrupted");
            gate.acquireUninterruptibly();
        }
    }

    private void slowListener(boolean leads, long token) {
        if (leads) {
            calls.add("notified");
            gate.acquireUninterruptibly();
        }
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES));
    }
}
