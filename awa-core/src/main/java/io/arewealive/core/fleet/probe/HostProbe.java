package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import java.time.Duration;
import java.time.Instant;

/** A probe that examines the processes, files or resources of the local host. */
interface HostProbe extends ObservingProbe {

    @Override
    Finding look(Instant now, Duration timeout) throws Exception;

    /**
     * Converts the result of {@link #look} to an {@link Observation}, and replaces {@code Presence.ANSWERING} (answers
     * with an error) with {@code Presence.ABSENT} (not running). A host probe contacts no server, so nothing can answer
     * with an error. For example, a file that lacks the expected text is treated like a process that is not running.
     */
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
