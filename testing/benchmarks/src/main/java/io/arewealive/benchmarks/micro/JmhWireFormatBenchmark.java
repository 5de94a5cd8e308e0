package io.arewealive.benchmarks.micro;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Platform;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.node.ChangeHash;
import io.arewealive.status.Role;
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
 * Measures the encoding and decoding of a heartbeat. Each node sends one to and receives one from each other node per heartbeat interval.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 10, time = 1)
public class JmhWireFormatBenchmark {

    private final Message heartbeat = new Message.Heartbeat(new NodeFacts(
            4711,
            ChangeHash.EMPTY,
            4800,
            4801,
            7,
            Role.VOTER,
            true,
            DiskState.WORKS,
            86_400_000,
            0,
            "0.1.0",
            1,
            1_700_000_000_000L,
            37L << 20,
            TieBreakerPlace.NONE,
            Platform.CURRENT,
            WriteProgress.NORMAL,
            true,
            QuorumNeed.NONE,
            3));
    private final Bytes encoded = MessageCodec.encode(heartbeat);

    /** Encodes a heartbeat. */
    @Benchmark
    public Bytes encodeBeat() {
        return MessageCodec.encode(heartbeat);
    }

    /** Decodes and validates a heartbeat. */
    @Benchmark
    public Message decodeBeat() {
        return MessageCodec.decode(encoded);
    }
}
