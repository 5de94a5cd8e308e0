package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.failover.leadership.ControllerContext;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.kv.KvKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** One start of a node, as the application in it sees it. Nothing runs while it is paused, or after its end. */
public final class SimProcess {
    public final SimHost host;
    public final ControllerContext context;
    final SimWork work;
    private final Simulation simulation;
    private final LocalCluster cluster;
    private final Optional<NodeMachine> machine;
    private final KeyHistory history = new KeyHistory();
    private final Map<Long, Consumer<Object>> callers = new HashMap<>();
    long resumedNanos;

    SimProcess(Simulation simulation, SimHost host) {
        this.simulation = simulation;
        this.cluster = simulation.cluster;
        this.host = host;
        this.machine = host.machine;
        this.context = new ControllerContext(
                host.starts.last(),
                host::snapshot,
                new ReplicatedRecords(() -> host.snapshot().keys().view(), history),
                this::submit,
                Optional.empty(),
                () -> host.ownNanos(cluster.nanos()),
                () -> Instant.ofEpochMilli(cluster.now(host).wallMillis()));
        this.work = new SimWork(simulation, this);
        after(0, work::start);
    }

    public boolean isRunning() {
        return host.machine.equals(machine);
    }

    /** Work that was paused needs a moment to stop. */
    boolean wasJustPaused() {
        return host.frozen || cluster.nanos() < resumedNanos + 300 * MILLI;
    }

    void after(long nanos, Runnable action) {
        cluster.after(nanos, () -> {
            if (isRunning() && (host.frozen || host.published.isEmpty())) {
                after(20 * MILLI, action);
            } else if (isRunning()) {
                action.run();
            }
        });
    }

    void request(LongFunction<Input> input, Consumer<Object> then) {
        callers.put(cluster.request(host, input), then);
    }

    /** A request and its outcome may each be delayed, and the caller gives up at its timeout. */
    private void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        CommandId id = earlier.orElseGet(() -> new CommandId(new UUID(0, simulation.random.nextLong())));
        var isAnswered = new AtomicBoolean();
        Consumer<Object> once = outcome -> {
            if (!isAnswered.getAndSet(true)) {
                then.accept((Outcome) outcome);
            }
        };
        LongFunction<Input> input =
                token -> new Input.Submit(token, id, KvKeys.ownAuthor(host.self.name()), command, timeout.toNanos());
        after(delay(), () -> request(input, outcome -> after(delay(), () -> once.accept(outcome))));
        after(timeout.toNanos() + MILLI, () -> once.accept(new Outcome.Unknown(id, "no answer")));
    }

    private long delay() {
        return simulation.random.nextInt(25) < cluster.slowPercent ? simulation.random.nextLong(3 * SECOND) : 0;
    }

    void executed(Effect effect) {
        if (effect instanceof Effect.KeysChanged changed) {
            history.addAll(changed.changes());
        } else if (effect instanceof Effect.KeysRestored restored) {
            history.restored(restored.revision());
        } else if (effect instanceof Effect.Publish) {
            work.snapshotChanged();
        }
        host.answers.forEach(
                (token, answer) -> after(0, () -> callers.remove(token).accept(answer)));
        host.answers.clear();
    }
}
