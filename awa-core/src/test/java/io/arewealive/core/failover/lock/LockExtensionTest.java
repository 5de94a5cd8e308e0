package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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
