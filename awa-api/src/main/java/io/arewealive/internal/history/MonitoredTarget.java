package io.arewealive.internal.history;

import io.arewealive.check.CheckStatus;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import java.time.Instant;
import java.util.Optional;

/**
 * A monitored service or scheduled check and its current state.
 *
 * @param kind {@code service} or {@code check}
 * @param type the type of the target's events
 * @param name the subject of the target's events
 * @param host where the target runs
 * @param code the current state
 * @param first when monitoring of the target began; empty if unknown
 */
public record MonitoredTarget(
        String kind, EventType type, String name, String host, StateCode code, Optional<Instant> first) {

    static final String SERVICE = "service";
    static final String CHECK = "check";

    /** Returns the target for a service. */
    public static MonitoredTarget at(ServiceStatus service) {
        return new MonitoredTarget(
                SERVICE, EventType.SERVICE, service.name(), service.host(), service.code(), service.first());
    }

    /** Returns the target for a scheduled check on one node. */
    public static MonitoredTarget at(CheckStatus check) {
        return new MonitoredTarget(CHECK, EventType.CHECK, check.subject(), check.node(), check.code(), check.first());
    }
}
