package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import java.time.Duration;
import java.time.Instant;

/** A probe of AWA that states more than a {@link Finding} can. */
public interface ObservingProbe extends Probe {

    /** The same as {@link #look}, with the typed result. */
    Observation observe(Instant now, Duration timeout) throws Exception;

    /** Returns whether the result describes the host of the node that runs the probe. */
    default boolean examinesOwnHost() {
        return false;
    }

    @Override
    default Finding look(Instant now, Duration timeout) throws Exception {
        return observe(now, timeout).finding();
    }
}
