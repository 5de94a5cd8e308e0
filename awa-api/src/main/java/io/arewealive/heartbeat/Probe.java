package io.arewealive.heartbeat;

import java.time.Duration;
import java.time.Instant;

/**
 * A health check that determines the state of a service. Each service is probed on its own thread, so a slow probe does
 * not delay other probes.
 */
@FunctionalInterface
public interface Probe {

    /**
     * Probes the service once. May block.
     *
     * @param now the current time
     * @param timeout the time limit. When it is exceeded, the thread is interrupted and the service counts as silent;
     *     it is not probed again before this call has returned
     * @return the state of the service
     * @throws Exception if the service does not respond; the status shows the message
     */
    Finding look(Instant now, Duration timeout) throws Exception;

    /** Returns the state of a service that does not respond. */
    default StateCode silent() {
        return StateCode.SILENT;
    }
}
