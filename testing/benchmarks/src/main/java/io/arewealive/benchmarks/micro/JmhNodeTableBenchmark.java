package io.arewealive.benchmarks.micro;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.nodetable.NodeTableState.Cause;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.time.Instant;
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

/** Measures an update of the node table alone, with 100 rows and 10,000 retained changes. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 10, time = 1)
public class JmhNodeTableBenchmark {

    private static final int RETAINED_CHANGES = 10_000;

    private final NodeTableState table = new NodeTableState();
    private final NodeId row = new NodeId(new UUID(0, 1));
    private int updates;

    /** Adds the rows. */
    public JmhNodeTableBenchmark() {
        for (int i = 1; i <= 100; i++) {
            apply(new TableEdit.Add(row(i)));
        }
    }

    /** Applies an update, which includes its hash and CRC, and creates the view for readers. */
    @Benchmark
    public Object applyEditAndView() {
        apply(new TableEdit.Update(row, NodeEdit.none().withPort(1 + ++updates % 60_000)));
        return table.view();
    }

    static Node row(int number) {
        var id = new NodeId(new UUID(0, number));
        return new Node(id, "row-" + number, "10.0.0.1", 7800, Lifetime.PERMANENT, Votes.AUTO, false, false, false);
    }

    private void apply(TableEdit edit) {
        var cause = new Cause(new CommandId(new UUID(1, updates)), Instant.EPOCH, "jmh");
        if (!(table.apply(edit, cause, id -> false, RETAINED_CHANGES) instanceof NodeTableState.Result.Done)) {
            throw new IllegalStateException("rejected: " + edit);
        }
    }
}
