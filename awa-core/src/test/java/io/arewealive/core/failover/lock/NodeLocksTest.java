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

/** Real locks and the real store in virtual time, with writes whose outcome their caller does not learn. */
class NodeLocksTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration TIME = Duration.ofSeconds(10);
    private static final long MILLI = 1_000_000;
    private static final long START = 100_000 * MILLI;

    private static final Map<NodeState, NodeStatus> ROWS = Stream.of(NodeState.values())
            .collect(Collectors.toMap(state -> state, state -> Statuses.node("db-2", state, "")));

    /** What happens to a write. */
    enum Fate {
        CONFIRMED,
        REJECTED,
        LOST,
        APPLIED_SILENTLY,
        APPLIED_MUCH_LATER,
        APPLIED_AND_FORGOTTEN
    }

    private final KvState store = new KvState();
    private final Map<CommandId, Outcome> outcomes = new HashMap<>();
    private final Queue<Fate> fates = new ArrayDeque<>();
    private final Queue<Integer> delaySeconds = new ArrayDeque<>();
    private final List<Runnable> underway = new ArrayList<>();
    private final KeyHistory history = new KeyHistory();
    private final Freshness freshness = new Freshness();
    private final List<Duration> timeouts = new ArrayList<>();
    private final Map<Long, Runnable> script = new HashMap<>();
    private final List<String> expired = new ArrayList<>();
    private NodeState otherNode = NodeState.ONLINE;
    private boolean hasQuorum = true;
    private Runnable duringWrite = () -> {};
    private long nanos = START;
    private int sleeps;
    private long tickNanos = Long.MAX_VALUE;

    private final CallerWaits waits = new CallerWaits() {
        @Override
        Outcome outcomeOf(Consumer<Consumer<Outcome>> write) {
            var reply = new AtomicReference<Outcome>();
            write.accept(reply::set);
            return Objects.requireNonNull(reply.get());
        }

        @Override
        boolean completes(CompletableFuture<?> future, long limit) {
            pass(limit, future::isDone);
            return future.isDone();
        }

        @Override
        void sleep(long time) {
            sleeps++;
            pass(time, () -> false);
        }
    };
    private final NodeLocks locks = new NodeLocks(
            new ControllerContext(
                    1,
                    this::node,
                    new ReplicatedRecords(() -> store, history),
                    this::submit,
                    Optional.empty(),
                    () -> nanos,
                    () -> Instant.EPOCH),
            waits,
            StartupWait.none(),
            (name, confirmedNanos) -> expired.add(name),
            () -> tickNanos = nanos);

    @Test
    void noLockRemainsWhateverHappensToItsWrites() {
        for (int seed = 0; seed < 300; seed++) {
            new Random(seed).ints(6, 0, Fate.values().length).forEach(each -> fates.add(Fate.values()[each]));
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

    @ParameterizedTest
    @CsvSource({"unknown, 11000", "revoked, 4000", "forgotten, 4000", "closed, 3000"})
    void taskIsInterruptedBeforeItsLockEnds(String event, long millis) {
        script.put(3_000L, () -> {
            switch (event) {
                case "unknown" -> fates.addAll(Collections.nCopies(15, Fate.LOST));
                case "revoked" -> write(new KvWrite.Revoke(1));
                case "forgotten" -> freshness.leasesLost(nanos);
                default -> locks.beginClose();
            }
        });

        assertThrows(InterruptedException.class, () -> runFor(30));

        assertEquals(millis, millis());
        assertFalse(Thread.interrupted());
        settleAfter(0);
        assertEquals(event.equals("unknown") ? List.of("report") : List.of(), expired);
        assertEquals(List.of(), store.leases(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lossOfTheLockDoesNotSwallowTheInterruptionOfALeaderTask(boolean isLeadershipLost) throws Exception {
        var task = new FutureTask<>(() -> {
            Thread caller = Thread.currentThread();
            CompletableFuture.runAsync(caller::interrupt).join(); // an earlier one, which the task has handled
            Threads.clearInterrupt();
            script.put(1_000L, () -> {
                CompletableFuture.runAsync(locks::beginClose).join();
                if (isLeadershipLost) {
                    CompletableFuture.runAsync(caller::interrupt).join();
                }
            });
            assertThrows(InterruptedException.class, () -> runFor(30));
            return Thread.interrupted();
        });

        new Threads("test", () -> nanos).factory("task").newThread(task).start();

        assertEquals(isLeadershipLost, task.get(1, TimeUnit.MINUTES));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 9000", "2, 2, 11000"})
    void timeOfATaskCountsFromTheLastConfirmedRequest(int delay, int confirmed, long millis) {
        delaySeconds.addAll(Collections.nCopies(confirmed, delay));
        fates.addAll(Collections.nCopies(confirmed, Fate.CONFIRMED));
        fates.addAll(Collections.nCopies(99, Fate.LOST));

        assertThrows(InterruptedException.class, () -> runFor(30));

        assertEquals(millis, millis());
    }

    @Test
    void taskKeepsItsLockUntilItEnds() throws Exception {
        script.put(29_000L, () -> {
            assertEquals(14, store.term(1).orElseThrow().renewals());
            assertFalse(locks.isDone());
            assertInstanceOf(
                    LockAttempt.LockedElsewhere.class,
                    locks.request("report", TIME).attempt());
        });

        assertInstanceOf(LockAttempt.Acquired.class, runFor(30));

        assertEquals(List.of(30_000L, nanos), List.of(millis(), tickNanos));
        assertTrue(locks.isDone() && store.leases(1).isEmpty());
    }

    @Test
    void runningTaskIsUnfinishedUnlessItClosesTheNodeItself() throws Exception {
        Supplier<List<String>> askFromAnotherThread =
                () -> CompletableFuture.supplyAsync(locks::unfinished).join();
        Map<String, List<String>> unfinished = new HashMap<>();
        script.put(500L, () -> {
            unfinished.put("own thread", locks.unfinished());
            unfinished.put("other thread", askFromAnotherThread.get());
        });

        runFor(1);

        assertEquals(Map.of("own thread", List.of(), "other thread", List.of("report")), unfinished);
        assertEquals(List.of(), askFromAnotherThread.get());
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

    private LockAttempt await() throws InterruptedException {
        return locks.request("report", TIME).await(TIME, () -> {});
    }

    private LockAttempt runFor(int seconds) throws Exception {
        return locks.request("report", TIME)
                .run(
                        token -> pass(seconds * 1_000L * MILLI, Thread.currentThread()::isInterrupted),
                        locks::keepRenewing);
    }

    private void queueElsewhere() {
        KvValue waiter = LockQueue.WAITERS.write(node().status().nodes().get(0).id());
        write(new KvWrite.All(List.of(
                new KvWrite.Grant(HOUR),
                new KvWrite.Set(LockQueue.WAITERS.key("report/other"), waiter, KvWrite.NEW_LEASE))));
    }

    private void write(KvWrite write) {
        apply(CommandId.madeAt(0), new Command.Write(write)).orElseThrow();
    }

    private long heldUntil(ClusterLock lock) {
        pass(60_000 * MILLI, () -> !lock.isHeld());
        return millis();
    }

    private long millis() {
        return (nanos - START) / MILLI;
    }

    /** Lets time pass, and calls the locks only when they have asked for that. */
    private void pass(long limit, BooleanSupplier isOver) {
        for (long end = nanos + limit; nanos < end && !isOver.getAsBoolean(); ) {
            if (nanos >= tickNanos) {
                tickNanos = locks.tick();
            }
            nanos += 20 * MILLI;
            script.getOrDefault(millis(), () -> {}).run();
            if (otherNode != NodeState.ONLINE && locks.hasWaiters()) {
                tickNanos = nanos;
            }
            if (nanos >= tickNanos) {
                tickNanos = locks.tick();
            }
        }
    }

    private NodeSnapshot node() {
        return new NodeSnapshot(
                Statuses.cluster(List.of(ROWS.get(otherNode)), hasQuorum, hasQuorum),
                null,
                Map.of(),
                true,
                Optional.empty(),
                List.of(),
                0,
                new NodeSnapshot.Keys(store, 0, freshness),
                null,
                Map.of(),
                Optional.empty(),
                false,
                0);
    }

    private Optional<ClusterLock> attempt(Duration atMost) {
        return locks.request("report", atMost).attempt().acquired();
    }

    private void settleAfter(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        pass(2_000 * MILLI, locks::isDone);
        assertTrue(locks.isDone());
        underway.forEach(Runnable::run);
        underway.clear();
    }

    private void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        CommandId id = earlier.orElse(CommandId.madeAt(0));
        timeouts.add(timeout);
        Runnable action = duringWrite;
        duringWrite = () -> {};
        action.run();
        nanos += Duration.ofSeconds(Objects.requireNonNullElse(delaySeconds.poll(), 0))
                .toNanos();
        Outcome reply = new Outcome.Unknown(id, "no answer");
        switch (Objects.requireNonNullElse(fates.poll(), Fate.CONFIRMED)) {
            case CONFIRMED -> reply = apply(id, command);
            case REJECTED -> reply = new Outcome.NoQuorum(id, "no quorum");
            case LOST -> {}
            case APPLIED_SILENTLY -> apply(id, command);
            case APPLIED_MUCH_LATER -> underway.add(() -> apply(id, command));
            case APPLIED_AND_FORGOTTEN -> {
                apply(id, command);
                outcomes.put(id, new Outcome.Unknown(id, "forgotten", true));
            }
        }
        then.accept(reply);
    }

    private Outcome apply(CommandId id, Command command) {
        return outcomes.computeIfAbsent(
                id,
                unused -> command instanceof Command.Write write
                        ? store.apply(write.write(), new WriteContext("", 0, 1 << 20, history::add, lease -> {}))
                                .outcome(id, false)
                        : new Outcome.Done(id, 1, false, 1));
    }
}
