package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Acquiring and releasing locks, also if the outcome of a write is unknown. */
class NodeLocksTest extends LocksFixture {

    @Test
    void noLockRemainsWhateverHappensToItsWrites() {
        List<Fate> choices = List.of(Fate.values());
        for (int seed = 0; seed < 300; seed++) {
            new Random(seed).ints(6, 0, choices.size()).forEach(each -> fates.add(choices.get(each)));
            Duration delay = Duration.ofSeconds(seed % 2 * 2L);
            attempt(HOUR).ifPresent(lock -> {
                lock.extend(HOUR.multipliedBy(2));
                lock.extend(HOUR.multipliedBy(3));
                lock.closeAfter(delay);
            });
            settleAfter(0);

            for (KvLease lease : store.leases(10)) {
                assertTrue(lease.timeToLive().compareTo(delay) <= 0, "seed " + seed + ": " + lease);
                apply(CommandId.madeAt(0), new Command.Write(new KvWrite.Revoke(lease.lease())));
            }
            fates.clear();
        }
    }

    @ParameterizedTest
    @EnumSource(Fate.class)
    void settlementLeavesTheLockOfAnotherCallerOnThisNode(Fate fate) {
        long token = attempt(HOUR).orElseThrow().token();
        fates.add(fate);

        assertEquals(Optional.empty(), attempt(HOUR));
        settleAfter(8);

        assertEquals(
                List.of(token), store.leases(10).stream().map(KvLease::lease).toList());
    }

    @ParameterizedTest
    @EnumSource(value = Fate.class, names = "CONFIRMED", mode = EnumSource.Mode.EXCLUDE)
    void delayedReleaseKeepsItsOriginalEnd(Fate fate) {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        fates.add(fate);

        lock.closeAfter(Duration.ofSeconds(30));
        settleAfter(8);

        assertEquals(22, store.leases(1).get(0).timeToLive().toMillis() / 1_000.0, 0.2);
    }

    @Test
    void lateGrantIsRenewedBeforeItsCallerGetsIt() {
        delaySeconds.add(4);

        assertTrue(attempt(Duration.ofSeconds(3)).orElseThrow().isHeld());
    }

    @Test
    void lateGrantIsReleasedIfThatRenewalFailsOrIsLateToo() {
        delaySeconds.addAll(List.of(2, 3));
        assertEquals(Optional.empty(), attempt(Duration.ofSeconds(3)));

        delaySeconds.add(2);
        fates.addAll(List.of(Fate.CONFIRMED, Fate.LOST));
        assertEquals(Optional.empty(), attempt(Duration.ofSeconds(3)));

        assertEquals(List.of(), store.leases(10));
    }

    @Test
    void lockIsHeldForNineTenthsFromItsRequest() {
        delaySeconds.add(1);
        ClusterLock lock = attempt(TIME).orElseThrow();

        assertEquals(9_000, heldUntil(lock));
        assertFalse(lock.extend(HOUR));
        assertFalse(lock.extend(Duration.ofSeconds(1)));
        assertEquals(1, timeouts.size(), "nothing is written for a lock that has ended");
    }

    @Test
    void callerDoesNotGetALockThatTheClusterMayHaveForgotten() {
        duringWrite = () -> freshness.leasesLost(nanos);

        assertEquals(Optional.empty(), attempt(TIME));

        assertEquals(List.of(), store.leases(1));
    }

    @Test
    void lockEndsWhenTheClusterMayHaveForgottenIt() {
        ClusterLock lock = attempt(TIME).orElseThrow();

        freshness.leasesLost(nanos);

        assertFalse(lock.isHeld());
    }

    @ParameterizedTest
    @CsvSource({"1000, 0, 1000", "999, 0, 0", "9000, 1, 7900", "2000, 1, 1000"})
    void delayedReleaseEndsOnTimeEvenIfItIsAppliedLate(long millis, int delay, long expected) {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        delaySeconds.addAll(List.of(delay, delay));

        lock.closeAfter(Duration.ofMillis(millis));
        assertFalse(lock.isHeld());
        settleAfter(0);

        assertEquals(
                expected,
                store.leases(1).stream()
                        .mapToLong(lease -> lease.timeToLive().toMillis())
                        .sum());
    }

    @ParameterizedTest
    @CsvSource({"1, true, 100", "99, false, 5000"})
    void callerWaitsForAReleaseOfItsOwnNode(int lostReleases, boolean isAcquired, long millis) {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        fates.addAll(List.of(Fate.LOST, Fate.CONFIRMED));
        fates.addAll(Collections.nCopies(lostReleases - 1, Fate.LOST));
        lock.close();

        assertEquals(isAcquired, attempt(HOUR).isPresent());

        assertEquals(millis, millis());
        assertEquals(
                isAcquired ? 4_900 : 5_000, timeouts.get(timeouts.size() - 1).toMillis());
    }

    @Test
    void releasedLockCountsAsRecentlyHeld() {
        attempt(HOUR).orElseThrow().close();

        assertTrue(locks.wasHeldWithin("report", TIME, Duration.ZERO));
        assertFalse(locks.wasHeldWithin("export", TIME, Duration.ZERO));
    }

    @Test
    void closingNodeWaitsForReleasesOnlyWithAQuorum() {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        fates.add(Fate.LOST);
        lock.close();
        locks.beginClose();
        assertFalse(locks.isDone());

        hasQuorum = false;
        pass(1_000 * MILLI, () -> false);

        assertTrue(locks.isDone());
        assertEquals(2, timeouts.size());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 20, 980})
    void nodeKeepsALockItselfForLessThanTheShortestLease(long millis) {
        attempt(HOUR).orElseThrow().closeNotBefore(Duration.ofMillis(millis));
        assertEquals(millis == 0, locks.isDone());

        pass(2_000 * MILLI, () -> store.leases(1).isEmpty());

        assertEquals(millis, millis());
        assertTrue(locks.isDone());
    }

    @Test
    void clusterKeepsALockForTheShortestLease() {
        attempt(HOUR).orElseThrow().closeNotBefore(KvWrite.MIN_LEASE);

        assertTrue(locks.isDone());
        assertEquals(KvWrite.MIN_LEASE, store.leases(1).get(0).timeToLive());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lastWriteWakesOnlyAClosingNode(boolean isClosing) {
        ClusterLock lock = attempt(HOUR).orElseThrow();
        if (isClosing) {
            locks.beginClose();
        }

        lock.close();

        assertEquals(isClosing ? nanos : Long.MAX_VALUE, tickNanos);
    }

    @Test
    void callerDoesNotWaitForTheReleaseOfAnotherLock() {
        assertTrue(attempt(HOUR).isPresent());
        ClusterLock other = locks.request("export", HOUR).attempt().acquired().orElseThrow();
        fates.add(Fate.LOST);
        other.close();

        assertEquals(Optional.empty(), attempt(HOUR));
        assertEquals(0, millis());
    }
}
