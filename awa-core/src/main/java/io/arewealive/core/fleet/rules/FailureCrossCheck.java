package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.StateCode;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hands the monitoring of a service over to another node when this node cannot connect to the service, so that the
 * other node probes the service before a failure is reported. Otherwise, a node with a broken network route would
 * report a failure of every service that it monitors. Not thread-safe.
 *
 * <p>This node keeps probing after the handover. It takes the monitoring back when it can reach the service again and
 * the service's state is stable. Waiting for a stable state ensures that a single node counts a series of outages.
 */
final class FailureCrossCheck {

    /**
     * The states that count as a connection failure. They include a refused database login, because the refusal may
     * depend on this node's address.
     */
    private static final Set<StateCode> NO_CONNECTION = Set.of(StateCode.SILENT, StateCode.DATABASE_SILENT);

    /** Addresses that mean a different host on each node. */
    private static final Pattern LOCAL = Pattern.compile("localhost|127\\..*|::1|\\[::1]|0\\.0\\.0\\.0");

    private final ServiceDefinition service;
    private boolean isUnreachable;

    FailureCrossCheck(ServiceDefinition service) {
        this.service = service;
    }

    /** Returns true if this node has handed the service over to other nodes because it could not reach the service. */
    boolean isUnreachable() {
        return isUnreachable;
    }

    void takeBackIfReached(Observation found, FleetView view) {
        if (isUnreachable && !hasNoConnection(found)) {
            isUnreachable = view.records()
                    .state(service.key())
                    .filter(record -> record.steadyFrom().isAfter(view.now()))
                    .isPresent();
        }
    }

    private static boolean hasNoConnection(Observation found) {
        return found.presence() == Presence.SILENT
                || found.presence() == Presence.REFUSED
                || NO_CONNECTION.contains(found.code());
    }

    /**
     * Hands the service over to another node if the service was running but this node now cannot reach it. Returns true
     * if the service was handed over. There is no handover if another monitoring node has already failed to reach the
     * service.
     */
    boolean isHandedOver(Observation found, FleetView view) {
        if (!hasNoConnection(found)) {
            return false;
        }
        boolean wasRunning = view.records()
                .state(service.key())
                .filter(record -> record.code() == StateCode.RUNNING)
                .isPresent();
        List<Prober> others = view.available().stream()
                .filter(each -> !each.node().equals(view.status().viewerId())
                        && each.services().contains(service.key()))
                .toList();
        if (!wasRunning
                || service.level() == Level.CHECKS
                || LOCAL.matcher(service.info().host()).matches()
                || others.isEmpty()
                || others.stream().anyMatch(each -> each.unreachable().isEmpty() || each.cannotReach(service.key()))) {
            return false;
        }
        isUnreachable = true;
        return true;
    }
}
