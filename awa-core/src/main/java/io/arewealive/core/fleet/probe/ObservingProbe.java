package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An internal probe that returns an {@link Observation}, which carries more information than a {@link Finding}. */
public interface ObservingProbe extends Probe {

    /** Probes the target like {@link #look}, but returns the more detailed {@link Observation}. */
    Observation observe(Instant now, Duration timeout) throws Exception;

    /** Returns whether the result describes the host of the node that runs the probe. */
    default boolean examinesOwnHost() {
        return false;
    }

    /**
     * Returns the partial result of the latest call, which is used if the call times out; empty if the target has not
     * responded.
     */
    default Optional<Observation> partialResult() {
        return Optional.empty();
    }

    @Override
    default Finding look(Instant now, Duration timeout) throws Exception {
        return observe(now, timeout).finding();
    }
}
