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
 * Lets another node probe a service before a connection failure is reported. Otherwise, a node that has lost its own route would report
 * every service that it monitors. Not thread-safe.
 *
 * <p>The first node keeps probing. It takes the service back once it reaches it and the state is steady, so that one node counts a series of outages.
 */
final class FailureCrossCheck {

    /** These include a refused login, which may depend on the address of this node. */
    private static final Set<StateCode> NO_CONNECTION = Set.of(StateCode.SILENT, StateCode.DATABASE_SILENT);

    /** Addresses that mean a different host on each node. */
    private static final Pattern LOCAL = Pattern.compile("localhost|127\\..*|::1|\\[::1]|0\\.0\\.0\\.0");

    private final ServiceDefinition service;
    private boolean isUnreachable;

    FailureCrossCheck(ServiceDefinition service) {
        this.service = service;
    }

    /** Returns whether this node leaves the service to the others. */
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
     * Hands the service over to another node if it was running, cannot be reached now, and none of the other nodes that monitor it has
     * failed to reach it yet.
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
