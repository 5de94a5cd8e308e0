package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A probe of AWA that states more than a {@link Finding} can. */
public interface ObservingProbe extends Probe {

    /** The same as {@link #look}, with the typed result. */
    Observation observe(Instant now, Duration timeout) throws Exception;

    /** Returns whether the result describes the host of the node that runs the probe. */
    default boolean examinesOwnHost() {
        return false;
    }

    /** Returns what the latest call has found out so far, for use if it exceeds its time limit; empty if the target has not responded. */
    default Optional<Observation> partialResult() {
        return Optional.empty();
    }

    @Override
    default Finding look(Instant now, Duration timeout) throws Exception {
        return observe(now, timeout).finding();
    }
}
