package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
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
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs real locks on the real store in virtual time. A test can decide the fate and delay of each write. */
abstract class LocksFixture {

    static final Duration HOUR = Duration.ofHours(1);
    static final Duration TIME = Duration.ofSeconds(10);
    static final long MILLI = 1_000_000;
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

    final KvState store = new KvState();
    private final Map<CommandId, Outcome> outcomes = new HashMap<>();
    final Queue<Fate> fates = new ArrayDeque<>();
    final Queue<Integer> delaySeconds = new ArrayDeque<>();
    private final List<Runnable> underway = new ArrayList<>();
    private final KeyHistory history = new KeyHistory();
    final Freshness freshness = new Freshness();
    final List<Duration> timeouts = new ArrayList<>();
    final List<Command> commands = new ArrayList<>();
    final Map<Long, Runnable> script = new HashMap<>();
    final List<String> expired = new ArrayList<>();
    NodeState otherNode = NodeState.ONLINE;
    boolean hasQuorum = true;
    Runnable duringWrite = () -> {};
    long nanos = START;
    int sleeps;
    long tickNanos = Long.MAX_VALUE;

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
    final NodeLocks locks = new NodeLocks(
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

    LockAttempt await() throws InterruptedException {
        return locks.request("report", TIME).await(TIME, () -> {});
    }

    LockAttempt runFor(int seconds) throws Exception {
        return locks.request("report", TIME)
                .run(
                        token -> pass(seconds * 1_000L * MILLI, Thread.currentThread()::isInterrupted),
                        locks::keepRenewing);
    }

    void queueElsewhere() {
        KvValue waiter = LockQueue.WAITERS.write(node().status().nodes().get(0).id());
        write(new KvWrite.All(List.of(
                new KvWrite.Grant(HOUR),
                new KvWrite.Set(LockQueue.WAITERS.key("report/other"), waiter, KvWrite.NEW_LEASE))));
    }

    void write(KvWrite write) {
        apply(CommandId.madeAt(0), new Command.Write(write)).orElseThrow();
    }

    long heldUntil(ClusterLock lock) {
        pass(60_000 * MILLI, () -> !lock.isHeld());
        return millis();
    }

    long millis() {
        return (nanos - START) / MILLI;
    }

    /** Lets time pass, and calls the locks only when they have asked for that. */
    void pass(long limit, BooleanSupplier isOver) {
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
                List.of(),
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

    Optional<ClusterLock> attempt(Duration atMost) {
        return locks.request("report", atMost).attempt().acquired();
    }

    void settleAfter(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        pass(2_000 * MILLI, locks::isDone);
        assertTrue(locks.isDone());
        underway.forEach(Runnable::run);
        underway.clear();
    }

    private void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        CommandId id = earlier.orElse(CommandId.madeAt(0));
        timeouts.add(timeout);
        commands.add(command);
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

    Outcome apply(CommandId id, Command command) {
        return outcomes.computeIfAbsent(
                id,
                unused -> command instanceof Command.Write write
                        ? store.apply(write.write(), new WriteContext("", 0, 1 << 20, history::add, lease -> {}))
                                .outcome(id, false)
                        : new Outcome.Done(id, 1, false, 1));
    }
}
