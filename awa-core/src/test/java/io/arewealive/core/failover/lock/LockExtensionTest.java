package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Extending a held lock. */
class LockExtensionTest extends LocksFixture {

    @ParameterizedTest
    @EnumSource(Fate.class)
    void onlyAConfirmedExtensionCounts(Fate fate) {
        ClusterLock lock = attempt(TIME).orElseThrow();
        long token = lock.token();
        fates.add(fate);
        delaySeconds.add(2);

        assertEquals(fate == Fate.CONFIRMED, lock.extend(TIME.multipliedBy(2)));

        assertEquals(fate == Fate.CONFIRMED ? 18_000 : 9_000, heldUntil(lock));
        assertEquals(token, lock.token());
    }

    @Test
    void extensionNeverShortensTheLease() {
        ClusterLock lock = attempt(TIME).orElseThrow();

        assertTrue(lock.extend(Duration.ofSeconds(2)));

        assertEquals(TIME, store.leases(1).get(0).timeToLive());
    }

    @Test
    void extensionWaitsForTheOutcomeOfThePreviousOne() {
        ClusterLock lock = attempt(TIME).orElseThrow();
        fates.addAll(List.of(Fate.APPLIED_SILENTLY, Fate.LOST));
        delaySeconds.addAll(List.of(0, 0, 2));

        assertEquals(List.of(false, false, true), List.of(lock.extend(HOUR), lock.extend(HOUR), lock.extend(HOUR)));

        assertEquals(Duration.ofSeconds(3), timeouts.get(4), "both writes share one timeout");
        assertEquals(1, store.totals().leases());
    }

    @Test
    void lockThatIsClosedDuringItsExtensionIsReleasedAfterIt() {
        ClusterLock lock = attempt(TIME).orElseThrow();
        duringWrite = lock::close;

        assertFalse(lock.extend(HOUR));

        assertEquals(List.of(), store.leases(1));
    }

    @Test
    void revokedLockNeitherExtendsNorReleasesItsSuccessor() {
        ClusterLock lock = attempt(TIME).orElseThrow();
        write(new KvWrite.Revoke(lock.token()));
        long next = attempt(TIME).orElseThrow().token();

        assertFalse(lock.extend(HOUR) || lock.isHeld());
        lock.close();

        assertEquals(next, store.leases(1).get(0).lease());
    }
}
