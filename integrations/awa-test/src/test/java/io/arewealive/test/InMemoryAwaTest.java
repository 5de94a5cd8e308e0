package io.arewealive.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.part.Registration;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests what only the in-memory node offers. {@code AwaContract} in awa-junit compares the rest with a real node. */
class InMemoryAwaTest {

    @AutoClose
    private final InMemoryAwa awa = new InMemoryAwa(Instant.EPOCH);

    private final Failover failover = awa.failover();
    private final KeyValue store = awa.keyValue();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Thread> startedTasks = new LinkedBlockingQueue<>();

    @Test
    void stopsAtEachDueTimeAndExpiryInOrder() {
        failover.schedule("slow", Schedule.every(ofSeconds(25)), due -> record("slow"));
        failover.schedule("fast", Schedule.every(ofSeconds(20)), due -> record("fast"));
        setWithLease("session", ofSeconds(30));
        store.watch("", change -> record(change.cause().name()));

        awa.advanceClock(ofSeconds(45));

        assertEquals(List.of("20 fast", "25 slow", "30 LEASE_EXPIRED", "40 fast"), log);
        assertEquals(Instant.ofEpochSecond(45), awa.clock().instant());
    }

    @Test
    void healthCheckFollowsTheManualClockAndNeedsTwoFailuresForAnAlert() {
        HealthReporter check = awa.healthCheck("queue", () -> {
            record("call");
            return log.size() == 1 ? HealthResult.UP : HealthResult.down("not connected");
        });
        assertEquals(HealthState.UP, awa.status().nodes().get(0).info().health());

        awa.advanceClock(ofSeconds(9));
        assertEquals(Severity.INFO, awa.status().problems().get(0).severity());
        awa.advanceClock(ofSeconds(1));
        assertEquals(Severity.CRITICAL, awa.status().problems().get(0).severity());

        check.close();
        awa.advanceClock(ofMinutes(1));
        assertEquals(List.of("0 call", "5 call", "10 call"), log);
        assertEquals(List.of(), awa.status().problems());
    }

    @Test
    void slowJobMakesUpForMissedTimesWithOneRun() {
        failover.schedule("slow", Schedule.every(ofSeconds(10)), due -> {
            record("due " + due.getEpochSecond());
            awa.advanceClock(ofSeconds(due.getEpochSecond() == 10 ? 25 : 0));
        });

        awa.advanceClock(ofSeconds(10));

        assertEquals(List.of("10 due 10", "35 due 30"), log);
    }

    @Test
    void renewalPostponesExpiryOfLease() {
        long lease = setWithLease("session", ofSeconds(10));
        awa.advanceClock(ofSeconds(9));
        store.write(store.newCommandId(), new KvWrite.Renew(lease), ofSeconds(1))
                .orElseThrow();
        store.watch("", change -> record(change.cause().name()));

        awa.advanceClock(ofMinutes(1));

        assertEquals(List.of("19 LEASE_EXPIRED"), log);
    }

    @Test
    void holderStopsTrustingLockBeforeItExpires() {
        ClusterLock lock = failover.tryLock("migration", ofSeconds(10)).orElseThrow();
        assertTrue(lock.extend(ofSeconds(100)));
        assertTrue(lock.extend(ofSeconds(1)));

        awa.advanceClock(ofSeconds(89));
        assertTrue(lock.isHeld());
        awa.advanceClock(ofSeconds(1));
        assertFalse(lock.isHeld());
        assertFalse(isFree("migration"));
        awa.advanceClock(ofSeconds(10));
        ClusterLock next = failover.tryLock("migration", ofSeconds(10)).orElseThrow();
        lock.close();

        assertFalse(isFree("migration"));
        assertTrue(next.isHeld());
    }

    @Test
    void lockIsHeldElsewhereUntilTestReleasesIt() {
        Registration other = awa.holdLockElsewhere("cleanup");
        awa.advanceClock(ofHours(25));
        assertInstanceOf(LockAttempt.LockedElsewhere.class, failover.attemptLock("cleanup", ofSeconds(1)));
        assertThrows(IllegalStateException.class, () -> awa.holdLockElsewhere("cleanup"));

        other.close();

        assertTrue(isFree("cleanup"));
    }

    @Test
    void lostLeadershipEndsTaskAndRegainedOneHasGreaterToken() throws InterruptedException {
        Leadership leadership = failover.leadership("import");
        leadership.addListener((isLeader, token) -> log.add(isLeader + " " + token));
        leadership.whileLeader(token -> block());
        Thread first = nextTask();

        awa.loseLeadership("import");
        assertFalse(first.isAlive());
        assertEquals(Optional.of(InMemoryAwa.OTHER_NODE), failover.leaderOf("import"));
        awa.regainLeadership("import");

        assertTrue(nextTask().isAlive());
        assertEquals(List.of("true 1", "false 0", "true 3"), log);
    }

    @Test
    void candidateBeginsAsFollowerIfLeadershipIsHeldElsewhere() {
        awa.loseLeadership("import");

        assertFalse(failover.leadership("import").isLeader());
    }

    @Test
    void failedLeaderTaskIsReportedAndRunsAgainAfterPause() throws InterruptedException {
        var failure = new AssertionError("expected by this test");
        Leadership leadership = failover.leadership("import");
        leadership.whileLeader(token -> {
            if (token == 1) {
                startedTasks.add(Thread.currentThread());
                throw failure;
            }
            block();
        });
        nextTask().join(ofMinutes(1).toMillis());
        assertFalse(leadership.isLeader());

        awa.advanceClock(ofSeconds(1));

        assertTrue(nextTask().isAlive());
        assertEquals(List.of(failure), awa.failures());
    }

    @Test
    void pauseOfALeaderTaskStartsOverWhenItHasWorkedForAMinute() throws InterruptedException {
        var failures = new Semaphore(0);
        Leadership leadership = failover.leadership("import");
        leadership.whileLeader(token -> {
            startedTasks.add(Thread.currentThread());
            failures.acquire();
            throw new IllegalStateException("expected by this test");
        });

        for (int night = 0; night < 3; night++) {
            Thread task = nextTask();
            awa.advanceClock(ofMinutes(1));
            failures.release();
            task.join(ofMinutes(1).toMillis());
            awa.advanceClock(ofSeconds(1));
            assertTrue(leadership.isLeader());
        }
    }

    @Test
    void nothingRunsOrExpiresWithoutQuorum() {
        failover.schedule("makes-up", Schedule.every(ofHours(1)), due -> record("due " + due.getEpochSecond()));
        failover.schedule("skips", Schedule.every(ofHours(1)).skippingMissed(), due -> record("not skipped"));
        setWithLease("session", ofSeconds(10));
        store.watch("", change -> record(change.cause().name()));
        ClusterLock lock = failover.tryLock("migration", ofSeconds(10)).orElseThrow();

        awa.loseQuorum();
        lock.close();
        awa.advanceClock(ofSeconds(8_000));
        awa.regainQuorum();
        assertTrue(isFree("migration"));
        awa.advanceClock(ofSeconds(10));

        assertEquals(List.of("8000 due 7200", "8010 LEASE_EXPIRED"), log);
    }

    @Test
    void closeEndsAllThreadsEvenIfCallerIsInterrupted() throws InterruptedException {
        failover.leadership("import").whileLeader(token -> block());
        Thread task = nextTask();

        Thread.currentThread().interrupt();
        awa.close();

        assertTrue(Thread.interrupted());
        assertFalse(task.isAlive());
        assertTrue(task.isDaemon());
    }

    @Test
    void unsupportedOperationsPointToExtension() {
        List<Executable> operations = List.of(
                awa::nodes,
                awa::packages,
                awa::renewKeys,
                () -> store.get("awa/lock/cleanup"),
                () -> store.list("awa"));
        for (Executable operation : operations) {
            String message =
                    assertThrows(UnsupportedOperationException.class, operation).getMessage();
            assertTrue(message.contains("awa-junit"), message);
        }
    }

    @Test
    void rejectsMisuse() {
        assertThrows(IllegalArgumentException.class, () -> awa.advanceClock(ofSeconds(-1)));
        assertThrows(IllegalArgumentException.class, () -> awa.loseLeadership("no spaces"));
        assertThrows(IllegalStateException.class, () -> awa.regainLeadership("never-lost"));
    }

    private void record(String what) {
        log.add(awa.clock().instant().getEpochSecond() + " " + what);
    }

    private long setWithLease(String key, Duration timeToLive) {
        long lease = store.grant(timeToLive).orElseThrow().lease();
        store.write(store.newCommandId(), new KvWrite.Set(key, KvValue.of("value"), lease), ofSeconds(1))
                .orElseThrow();
        return lease;
    }

    private boolean isFree(String name) {
        Optional<ClusterLock> lock = failover.tryLock(name, ofSeconds(1));
        lock.ifPresent(ClusterLock::close);
        return lock.isPresent();
    }

    private void block() throws InterruptedException {
        startedTasks.add(Thread.currentThread());
        new CountDownLatch(1).await();
    }

    private Thread nextTask() throws InterruptedException {
        return Optional.ofNullable(startedTasks.poll(1, TimeUnit.MINUTES)).orElseThrow();
    }

    @Test
    void masksCredentialsInTheStatusButNotInFailures() {
        String url = "jdbc:postgresql://db/o?password=p4ss";
        awa.schedule("report", Schedule.every(ofHours(1)), due -> {
            throw new IllegalStateException(url);
        });

        awa.advanceClock(ofHours(1));

        String status = awa.status().toString();
        assertTrue(status.contains("password=******") && !status.contains("p4ss"), status);
        assertEquals(url, awa.failures().get(0).getMessage());
    }
}
