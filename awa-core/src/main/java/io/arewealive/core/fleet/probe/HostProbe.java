package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import java.time.Duration;
import java.time.Instant;

/** A probe of the processes, files or resources on the host of its node. */
interface HostProbe extends ObservingProbe {

    @Override
    Finding look(Instant now, Duration timeout) throws Exception;

    /** Nothing answers such a probe: a file that lacks its text is like a process that does not run. */
    @Override
    default Observation observe(Instant now, Duration timeout) throws Exception {
        Observation found = Observation.byCode(look(now, timeout));
        return found.presence() == Observation.Presence.ANSWERING ? found.with(Observation.Presence.ABSENT) : found;
    }

    @Override
    default boolean examinesOwnHost() {
        return true;
    }
}
