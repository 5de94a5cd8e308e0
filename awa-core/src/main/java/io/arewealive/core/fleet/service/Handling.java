package io.arewealive.core.fleet.service;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Describes where a node may act on a target, and how the node repairs the target.
 *
 * @param local the names of the actions that act on the node's own host, plus {@link #PROBE} if the probe examines that
 *     host, and {@link #BY_DEFAULT} if the settings do not say where the actions work
 * @param restarts whether the node restarts the service after a failure
 * @param packageName the failover package that runs the service
 * @param action the repair action of a check
 * @param repairedService the name of the service that a check repairs
 * @param units queries systemd, if the service's commands name units; the call blocks
 * @param endpoint the address for alerts, and the port for commands
 * @param isRedis whether the service has the {@code redis} probe
 * @param isPerInstance whether the probe examines its own process, so that every node with the service must call it
 */
public record Handling(
        Set<String> local,
        boolean restarts,
        Optional<String> packageName,
        Optional<CheckRepair> action,
        Optional<String> repairedService,
        Optional<Supplier<UnitState>> units,
        Endpoint endpoint,
        boolean isRedis,
        boolean isPerInstance) {

    public static final String PROBE = "probe";

    /** Marks actions that are local only if the service's host is or was the host of a node. */
    public static final String BY_DEFAULT = "by-default";

    public static final Handling NONE = ofService(Set.of(), false, Optional.empty());

    public Handling {
        local = Collections.unmodifiableSortedSet(new TreeSet<>(local));
    }

    public static Handling ofService(Set<String> local, boolean restarts, Optional<String> packageName) {
        return new Handling(
                local,
                restarts,
                packageName,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Endpoint.UNKNOWN,
                false,
                false);
    }

    public static Handling ofCheck(Optional<CheckRepair> action, Optional<String> repairedService) {
        return new Handling(
                Set.of(),
                false,
                Optional.empty(),
                action,
                repairedService,
                Optional.empty(),
                Endpoint.UNKNOWN,
                false,
                false);
    }

    /** Returns the handling of an application's probe that examines the instance with the given name. */
    public static Handling ofInstance(String node) {
        return new Handling(
                Set.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new Endpoint("on " + node, ""),
                false,
                true);
    }

    public Handling withUnits(Supplier<UnitState> query) {
        return new Handling(
                local,
                restarts,
                packageName,
                action,
                repairedService,
                Optional.of(query),
                endpoint,
                isRedis,
                isPerInstance);
    }

    public Handling withEndpoint(Endpoint other) {
        return new Handling(
                local, restarts, packageName, action, repairedService, units, other, isRedis, isPerInstance);
    }

    public Handling withRedis(boolean other) {
        return new Handling(
                local, restarts, packageName, action, repairedService, units, endpoint, other, isPerInstance);
    }
}
