package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.ReadException;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results of locks, waiting and extension, on three nodes that all tests share. */
class ExclusiveWorkIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(100);

    @TempDir
    static Path directory;

    private static TestCluster cluster;

    private final Failover a = cluster.node("a").failover();
    private final Failover b = cluster.node("b").failover();

    @BeforeAll
    static void start() {
        cluster = new TestCluster(directory, Transport.TCP);
        int port = Ports.free();
        cluster.start("a", port, true, port);
        cluster.start("b", Ports.free(), false, port);
        cluster.start("c", Ports.free(), false, port);
        cluster.awaitConverged("a", "b", "c");
        awaiting().until(() -> cluster.node("a").status().voters().size() == 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void distinguishesHeldLockFromMissingQuorumAndLogsTheLatter() throws Exception {
        Awa c = cluster.node("c");
        lock(a, "results", HOUR);
        ClusterLock own = lock(c.failover(), "own", HOUR);
        try (var warnings = new LogLines("lock results not acquired")) {
            assertEquals(new LockAttempt.LockedElsewhere(), b.attemptRun("results", HOUR, token -> fail()));
            assertEquals(new LockAttempt.LockedElsewhere(), b.awaitLock("results", HOUR, MOMENT));
            assertEquals(0, warnings.count());

            cluster.cuts.cut(c.id());
            awaiting().until(() -> !c.status().quorum());

            assertInstanceOf(LockAttempt.Unavailable.class, c.failover().awaitLock("results", HOUR, MOMENT));
            assertEquals(1, warnings.count());
            assertFalse(own.extend(HOUR));
            assertTrue(own.isHeld());
            assertThrows(ReadException.class, () -> c.keyValue().getText("key"));

            Future<ClusterLock> afterHealing = waiting(() -> lock(c.failover(), "healed", HOUR));
            cluster.cuts.heal();
            assertTrue(afterHealing.get(1, TimeUnit.MINUTES).isHeld());
        } finally {
            cluster.cuts.heal();
        }
    }

    @Test
    void waitingCallerAcquiresReleasedLock() throws Exception {
        ClusterLock first = lock(a, "handover", HOUR);
        Future<LockAttempt> second = waiting(() -> b.awaitLock("handover", HOUR, HOUR));

        first.close();

        assertTrue(second.get(1, TimeUnit.MINUTES).acquired().orElseThrow().token() > first.token());
    }

    @Test
    void interruptionEndsWaitForLock() throws Exception {
        lock(a, "interrupted", HOUR);
        Thread.currentThread().interrupt();

        assertThrows(InterruptedException.class, () -> b.awaitLock("interrupted", HOUR, MINUTE));
    }

    @Test
    void extendedLockOutlivesItsFirstLeaseAndKeepsItsToken() throws Exception {
        Duration firstLease = Duration.ofSeconds(3);
        ClusterLock extended = lock(a, "extended", firstLease);
        long token = extended.token();
        assertTrue(extended.extend(MINUTE));
        assertTrue(extended.extend(HOUR));
        assertTrue(extended.extend(SECOND), "a shorter time changes nothing");

        ClusterLock expired = lock(a, "expired", firstLease);
        lock(b, "expired", HOUR);

        assertFalse(expired.extend(HOUR));
        assertTrue(extended.isHeld());
        assertEquals(token, extended.token());
        assertEquals(new LockAttempt.LockedElsewhere(), b.attemptLock("extended", HOUR));
        extended.close();
        assertFalse(extended.extend(HOUR));
        assertTrue(lock(b, "extended", HOUR).token() > token);
    }

    @Test
    void closeDuringExtensionReleasesLock() throws Exception {
        for (int i = 0; i < 5; i++) {
            ClusterLock lock = lock(a, "raced", HOUR);
            var extending = new CountDownLatch(1);
            var extensions = CompletableFuture.runAsync(() -> {
                while (lock.extend(HOUR)) {
                    extending.countDown();
                }
            });
            assertTrue(extending.await(1, TimeUnit.MINUTES));
            lock.close();
            extensions.get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void waitForLeadershipEndsWithElectionTimeoutOrClose() throws Exception {
        Leadership first = a.leadership("import");
        assertTrue(first.awaitLeadership(MINUTE));
        Leadership withdrawn = b.leadership("import");
        assertFalse(withdrawn.awaitLeadership(MOMENT));

        Future<Boolean> closed = waiting(() -> withdrawn.awaitLeadership(HOUR));
        withdrawn.close();
        assertFalse(closed.get(1, TimeUnit.MINUTES));

        Future<Boolean> elected = waiting(() -> b.leadership("import").awaitLeadership(HOUR));
        first.close();
        assertTrue(elected.get(1, TimeUnit.MINUTES));
    }

    @Test
    void taskKeepsItsLockBeyondItsTime() throws Exception {
        Duration time = Duration.ofSeconds(3);

        assertTrue(a.tryRun(
                "long",
                time,
                token ->
                        assertEquals(new LockAttempt.LockedElsewhere(), b.awaitLock("long", HOUR, time.plus(SECOND)))));

        assertTrue(lock(b, "long", HOUR).isHeld());
    }

    private static ClusterLock lock(Failover failover, String name, Duration atMost) throws InterruptedException {
        return assertInstanceOf(LockAttempt.Acquired.class, failover.awaitLock(name, atMost, MINUTE))
                .lock();
    }

    /** Starts a call on another thread, and returns when it waits. */
    private static <T> Future<T> waiting(Callable<T> call) {
        var result = new FutureTask<>(call);
        var thread = new Thread(result);
        thread.setDaemon(true);
        thread.start();
        awaiting().until(() -> thread.getState() == Thread.State.TIMED_WAITING || result.isDone());
        assertFalse(result.isDone());
        return result;
    }
}
