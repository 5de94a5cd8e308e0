package io.arewealive.core.fleet.service;

import io.arewealive.heartbeat.StateCode;

/**
 * What an instance has found about a service that each instance probes itself. The instance with the highest fault
 * reports the service, so the worst result counts. The constant names are persisted; do not rename them.
 */
public enum Fault {
    /** The instance is in maintenance, so its result counts only if there is no other instance. */
    IGNORED,
    NONE,
    /** The probe succeeds again. The instance keeps reporting for a while, so that it can detect flapping. */
    RECOVERED,
    /** The probe reports a limitation, or cannot determine the state. */
    DEGRADED,
    FAILED;

    /** Returns the fault of a confirmed result. */
    public static Fault of(Observation found) {
        if (found.isHealthy()) {
            return NONE;
        }
        return found.serves() || found.code() == StateCode.DEGRADED || found.code() == StateCode.UNKNOWN
                ? DEGRADED
                : FAILED;
    }
}
