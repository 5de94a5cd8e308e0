package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvWrite;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real locks and the real store in virtual time, with writes whose outcome their caller does not learn. */
class NodeLocksTest {

    private static final Duration HOUR = Duration.ofHours(1);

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
    private final NodeSnapshot node = new NodeSnapshot(
            Statuses.cluster(List.of()),
            null,
            Map.of(),
            true,
            Optional.empty(),
            0,
            0,
            new NodeSnapshot.Keys(store, 0, new Freshness()),
            null,
            Map.of(),
            0);
    private long nanos;
    private final NodeLocks locks = new NodeLocks(
            new ControllerContext(
                    1, () -> node, null, this::submit, Optional.empty(), () -> nanos, () -> Instant.EPOCH),
            new CallerWaits(),
            StartupWait.none(),
            () -> {});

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

    private Optional<ClusterLock> attempt(Duration atMost) {
        return locks.request("report", atMost).attempt().acquired();
    }

    private void settleAfter(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        for (int i = 0; i < 20 && !locks.isDone(); i++) {
            nanos += Duration.ofMillis(100).toNanos();
            locks.tick();
        }
        assertTrue(locks.isDone());
        underway.forEach(Runnable::run);
        underway.clear();
    }

    private void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        CommandId id = earlier.orElse(CommandId.madeAt(0));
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
                        ? store.apply(write.write(), new WriteContext("", 0, 1 << 20, change -> {}, lease -> {}))
                                .outcome(id, false)
                        : new Outcome.Done(id, 1, false, 1));
    }
}
