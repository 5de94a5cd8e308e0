package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Adds the replication state to the result of another probe. A failure to read that state never makes the service count
 * as down.
 */
public final class ReplicationProbe implements ObservingProbe {

    private final Probe health;
    private final Source source;
    private volatile Optional<Observation> partial = Optional.empty();

    /** Asks a running service for its replication state. */
    @FunctionalInterface
    public interface Source {
        ReplicationState read(Duration timeout) throws IOException, InterruptedException;
    }

    public ReplicationProbe(Probe health, Source source) {
        this.health = health;
        this.source = source;
    }

    /** Returns a source that runs a shell command, which prints the state. */
    public static Source command(String service, String command, NodeExec exec) {
        return timeout -> {
            Execution run = exec.runUnrecorded(
                    "replication of " + service, ProgramCall.of(List.of("/bin/sh", "-c", command), timeout));
            return run.isDone() ? ReplicationState.of(run.out().strip()) : ReplicationState.UNKNOWN;
        };
    }

    @Override
    public Observation observe(Instant now, Duration timeout) throws InterruptedException {
        partial = Optional.empty();
        Observation found = ProbeCalls.run(health, now, timeout);
        if (!found.serves()) {
            return found;
        }
        partial = Optional.of(found.with(ReplicationState.UNKNOWN));
        try {
            return found.with(source.read(timeout));
        } catch (IOException e) {
            return found.with(ReplicationState.UNKNOWN);
        }
    }

    @Override
    public Optional<Observation> partialResult() {
        return partial.or(() -> health instanceof ObservingProbe own ? own.partialResult() : Optional.empty());
    }

    @Override
    public StateCode silent() {
        return health.silent();
    }

    @Override
    public boolean examinesOwnHost() {
        return health instanceof ObservingProbe own && own.examinesOwnHost();
    }
}
