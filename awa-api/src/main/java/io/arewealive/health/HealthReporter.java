package io.arewealive.health;

import io.arewealive.part.Registration;

/** A registered health check. Closing it removes the check from this node. Thread-safe. */
public interface HealthReporter extends Registration {

    /**
     * Publishes a result at once, without blocking. Unlike a single failed call of a {@link HealthCheck}, a reported
     * failure needs no confirmation. The result stays until the next report or call. Does nothing once the check is
     * closed.
     */
    void report(HealthResult result);
}
