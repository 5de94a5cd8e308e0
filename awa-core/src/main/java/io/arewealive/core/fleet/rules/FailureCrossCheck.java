package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Lets another node probe a service before a connection failure is reported. Otherwise, a node that has lost its own route would report
 * every service that it monitors. Not thread-safe.
 */
public final class FailureCrossCheck {

    private static final long HANDED_OVER_NANOS = Duration.ofMinutes(10).toNanos();

    /** These include a refused login, which may depend on the address of this node. */
    private static final Set<StateCode> NO_CONNECTION = Set.of(StateCode.SILENT, StateCode.DATABASE_SILENT);

    /** Addresses that mean a different host on each node. */
    private static final Pattern LOCAL = Pattern.compile("localhost|127\\..*|::1|\\[::1]|0\\.0\\.0\\.0");

    /** The time at which each service that was handed over returns to this node, by its key. */
    private final Map<String, Long> returnNanosByKey = new HashMap<>();

    /** Returns the keys of the services that this node cannot reach. */
    public SortedSet<String> unreachable(long nanos) {
        returnNanosByKey.values().removeIf(end -> end - nanos <= 0);
        return new TreeSet<>(returnNanosByKey.keySet());
    }

    /**
     * Hands the service over to another node if it was running, cannot be reached now, and none of the other nodes that monitor it has
     * failed to reach it yet.
     */
    boolean isHandedOver(ServiceDefinition service, Observation found, FleetView view, long nanos) {
        boolean hasNoConnection = found.presence() == Presence.SILENT
                || found.presence() == Presence.REFUSED
                || NO_CONNECTION.contains(found.code());
        if (!hasNoConnection) {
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
        returnNanosByKey.put(service.key(), nanos + HANDED_OVER_NANOS);
        return true;
    }
}
