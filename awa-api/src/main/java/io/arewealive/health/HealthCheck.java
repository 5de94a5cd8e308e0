package io.arewealive.health;

/**
 * Tests whether a part of this instance works, such as its connection to a message queue.
 *
 * <p>AWA calls a check periodically on its own threads. It never interrupts a call, and starts no further call until
 * the previous call has returned.
 */
@FunctionalInterface
public interface HealthCheck {

    /**
     * Runs the check. A call that exceeds its {@linkplain HealthOptions#withTimeout timeout} counts as down.
     *
     * @throws Exception if the check fails, which counts as down
     */
    HealthResult check() throws Exception;
}
