package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Waiting for a lock in the queue. */
class LockWaitTest extends LocksFixture {

    @Test
    void waitingCallerKeepsItsPlaceAheadOfLaterOnes() throws InterruptedException {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        script.put(1_000L, this::queueElsewhere);
        script.put(7_000L, () -> {
            assertEquals(3, store.term(2).orElseThrow().renewals());
            assertEquals(6, timeouts.size(), "no attempt while the lock is held");
            lock.close();
        });

        assertTrue(await().acquired().isPresent());

        assertEquals(7_000, millis());
        assertEquals(Optional.empty(), store.term(2));
        assertEquals(0, sleeps);
        assertEquals(8, timeouts.size(), "one write takes the lock and gives the place up");
        assertFalse(locks.hasWaiters());
    }

    @Test
    void callerWhosePlaceHasExpiredGoesToTheEnd() throws InterruptedException {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        script.put(1_000L, this::queueElsewhere);
        script.put(1_500L, () -> write(new KvWrite.Revoke(2)));
        script.put(3_000L, lock::close);

        assertInstanceOf(LockAttempt.LockedElsewhere.class, await());

        assertEquals(List.of(10_000L, 4L), List.of(millis(), store.totals().lastLease()));
    }

    @Test
    void callerWhosePlaceExpiresDuringItsAttemptGetsTheLock() throws InterruptedException {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        script.put(1_000L, () -> {
            lock.close();
            duringWrite = () -> write(new KvWrite.Revoke(2));
        });

        assertTrue(await().acquired().isPresent());

        assertEquals(List.of(1_000L, 0), List.of(millis(), sleeps));
    }

    @Test
    void callerIsWokenWhenAnEarlierOneGivesUp() throws InterruptedException {
        queueElsewhere();
        script.put(500L, () -> write(new KvWrite.Revoke(1)));

        assertTrue(await().acquired().isPresent());

        assertEquals(500, millis());
    }

    @Test
    void placeOfAnOfflineNodeDoesNotCount() throws InterruptedException {
        queueElsewhere();
        fates.add(Fate.APPLIED_SILENTLY);
        script.put(1_000L, () -> otherNode = NodeState.OFFLINE);

        assertTrue(await().acquired().isPresent());

        assertEquals(1_000, millis());
        assertEquals(Optional.empty(), store.term(2), "a place with an unknown outcome is given up, too");
    }

    @Test
    void waitWithoutAQuorumWritesNoPlaceAndEndsWithTheReason() throws InterruptedException {
        queueElsewhere();
        hasQuorum = false;
        fates.addAll(List.of(Fate.REJECTED, Fate.REJECTED));

        assertInstanceOf(LockAttempt.Unavailable.class, await());

        assertEquals(10_000, millis());
    }

    @Test
    void waitEndsAtATimeoutBetweenTwoRenewalsOfItsPlace() throws InterruptedException {
        assertTrue(attempt(HOUR).isPresent());

        LockAttempt attempt = locks.request("report", TIME).await(Duration.ofMillis(2_500), () -> {});

        assertInstanceOf(LockAttempt.LockedElsewhere.class, attempt);
        assertEquals(2_500, millis());
    }

    @Test
    void waitEndsWhenTheNodeIsClosed() {
        queueElsewhere();

        assertThrows(
                IllegalStateException.class,
                () -> locks.request("report", TIME).await(TIME, () -> {
                    throw new IllegalStateException("closed");
                }));
    }

    @Test
    void interruptionEndsTheWaitAndGivesThePlaceUp() {
        assertTrue(attempt(HOUR).isPresent());
        script.put(1_000L, Thread.currentThread()::interrupt);

        assertThrows(InterruptedException.class, this::await);

        assertEquals(Optional.empty(), store.term(2));
    }

    @Test
    void closeWakesTheWaitingCaller() {
        assertTrue(attempt(HOUR).isPresent());
        script.put(500L, locks::beginClose);

        assertThrows(
                IllegalStateException.class,
                () -> locks.request("report", TIME).await(TIME, () -> {
                    throw new IllegalStateException("closed");
                }));

        assertEquals(500, millis());
    }

    @Test
    void storeThatRefusesWritesIsNotFlooded() throws InterruptedException {
        fates.addAll(Collections.nCopies(10, Fate.REJECTED));

        assertTrue(await().acquired().isPresent());

        assertEquals(160, millis());
    }
}
