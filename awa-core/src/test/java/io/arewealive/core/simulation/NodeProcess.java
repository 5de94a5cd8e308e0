package io.arewealive.core.simulation;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** A process with the real state machine of a node. */
final class NodeProcess extends SimProcess {
    private final Simulation simulation;
    private final Optional<NodeMachine> machine;
    private final Map<Long, Consumer<Object>> callers = new HashMap<>();

    NodeProcess(Simulation simulation, SimHost host) {
        super(simulation, host);
        this.simulation = simulation;
        this.machine = host.machine;
        after(0, work::start);
        if (host.runsPackages) {
            after(0, () -> simulation.packages.add(this));
        }
    }

    @Override
    public boolean isRunning() {
        return host.machine.equals(machine);
    }

    @Override
    void send(CommandId id, Command command, Duration timeout, Consumer<Outcome> then) {
        Consumer<Outcome> recorded = simulation.leases.requested(command).andThen(then);
        request(
                token -> new Input.Submit(token, id, KvKeys.ownAuthor(host.self.name()), command, timeout.toNanos()),
                outcome -> recorded.accept((Outcome) outcome));
    }

    void request(LongFunction<Input> input, Consumer<Object> then) {
        callers.put(simulation.cluster.client.request(host, input), then);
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
