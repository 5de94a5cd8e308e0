package io.arewealive.benchmarks.micro;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.machine.context.Tuning;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.spi.RemedyStyle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the CPU time of a table update in a whole node without disk and network: the update is proposed, persisted (simulated), applied
 * and acknowledged, and the status of 100 nodes is built and published. All of this runs on one thread, which limits the throughput of a
 * node.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 10, time = 1)
public class JmhNodeMachineBenchmark {

    private static final long TIMEOUT = Duration.ofSeconds(5).toNanos();

    private final NodeMachine machine;
    private final List<Input> inputs = new ArrayList<>();
    private final NodeId row;
    private long nanos = 1;
    private long updates;
    private long acknowledged;

    /** Creates a cluster of one node, with 100 rows. */
    public JmhNodeMachineBenchmark() {
        var self = new NodeId(new UUID(9, 9));
        var cluster = new UUID(8, 8);
        var bootstrap = RecoveredState.forBootstrap(self);
        var recovered = new RecoveredState(
                bootstrap.hardState(),
                1,
                bootstrap.snapshot(),
                ClusterState.bootstrapSnapshot(cluster, Map.of(), 0),
                List.of());
        machine = new NodeMachine(setup(self), Optional.of(cluster), recovered, new SplittableRandom(1), now());
        for (int i = 0; i < 200; i++) {
            nanos += Duration.ofMillis(20).toNanos();
            stepUntilIdle();
        }
        for (int i = 1; i < 100; i++) {
            submit(new TableEdit.Add(JmhNodeTableBenchmark.row(i)));
        }
        row = new NodeId(new UUID(0, 1));
    }

    /** Submits an update and waits for its result. */
    @Benchmark
    public long editAndPublish() {
        submit(new TableEdit.Update(row, NodeEdit.none().withPort((int) (1 + updates % 60_000))));
        return acknowledged;
    }

    private void submit(TableEdit edit) {
        updates++;
        inputs.add(
                new Input.Submit(updates, new CommandId(new UUID(1, updates)), "jmh", new Command.Edit(edit), TIMEOUT));
        stepUntilIdle();
        if (acknowledged != updates) {
            throw new IllegalStateException("update " + updates + " was not acknowledged");
        }
    }

    /** Runs the state machine until it produces no further input for itself. */
    private void stepUntilIdle() {
        do {
            nanos += 10_000;
            List<Input> now = List.copyOf(inputs);
            inputs.clear();
            machine.step(now, now(), 0).forEach(this::execute);
        } while (!inputs.isEmpty());
    }

    private void execute(Effect effect) {
        if (effect instanceof Effect.Persist persist) {
            inputs.add(new Input.Persisted(persist.work().sequence()));
        } else if (effect instanceof Effect.SaveSnapshot save) {
            inputs.add(new Input.SnapshotSaved(save.meta()));
        } else if (effect instanceof Effect.CommandDone done && done.outcome().isDone()) {
            acknowledged = done.token();
        }
    }

    private Now now() {
        return new Now(nanos, nanos / 1_000_000);
    }

    private static NodeSetup setup(NodeId self) {
        var row = JmhNodeTableBenchmark.row(100);
        var me = new Node(self, "self", "127.0.0.1", 7800, row.lifetime(), row.votes(), false, true, false);
        var liveness = new LivenessTiming(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofMillis(150));
        var tuning = new Tuning(liveness, timing(), 3, SizeLimits.STANDARD, Map.of());
        return new NodeSetup(
                me,
                Optional.empty(),
                "jmh",
                "0",
                "",
                "loopback",
                RemedyStyle.COMMANDS,
                IncarnationHistory.of(1),
                List.of(),
                NodeSetup.JoinOptions.PLAIN,
                Map.of(),
                NodeSetup.Snapshots.every(10_000),
                Long.MAX_VALUE,
                false,
                tuning,
                settings -> tuning);
    }

    private static RaftTiming timing() {
        return new RaftTiming(
                Duration.ofMillis(100),
                Duration.ofMillis(700),
                Duration.ofMillis(1400),
                Duration.ofMillis(20),
                Duration.ofMillis(70),
                Duration.ofMillis(400),
                256 * 1024,
                16,
                8_192,
                256 * 1024 * 1024,
                100);
    }
}
