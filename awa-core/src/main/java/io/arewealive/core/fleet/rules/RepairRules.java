package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.Optional;

/** Says why this node must not repair a target now, whatever its probes have found. Scheduled checks, single runs and services share these rules. */
public record RepairRules(FleetView view) {
    /** A program that the action of a check has started may need this long. */
    public static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    /**
     * Returns why the action of a check must not run.
     *
     * @param service the name of the service that the check repairs
     */
    public Optional<String> forbidAction(Optional<String> service) {
        return maintenanceOfNode()
                .or(() -> service.flatMap(name ->
                        ofService(Level.SERVICES.key(name)).map(why -> "for the service " + name + ", " + why)));
    }

    /** Returns why a restart that is in the queue must not begin. Its write could not depend on all of this. */
    public Optional<String> forbidQueuedRestart(String key) {
        return maintenanceOfNode().or(() -> ofDesiredState(key));
    }

    /** Returns why this node must not restart a service, although another one might. */
    Optional<String> ofThisNode(ServiceDefinition service) {
        return maintenanceOfNode().or(() -> ofHost(service));
    }

    private Optional<String> maintenanceOfNode() {
        ClusterStatus status = view.status();
        return status.nodes().stream()
                .filter(node -> node.id().equals(status.viewerId())
                        && node.maintenance().isPresent())
                .map(node -> node.name() + " is in maintenance")
                .findFirst();
    }

    /** Returns why no node may restart a service. */
    Optional<String> ofService(String key) {
        return ofDesiredState(key)
                .or(() -> view.actions().openOnGroup(key).map(action -> "action " + action.id() + " is not complete"));
    }

    private Optional<String> ofDesiredState(String key) {
        if (!view.isCurrent()) {
            return Optional.of("a request may be unknown without a quorum");
        }
        if (!view.records().isKnown(key)) {
            return Optional.of("no node monitors it");
        }
        DesiredServiceState desired = view.records().desiredState(key);
        if (desired.stopped()) {
            return Optional.of("a stop was requested");
        }
        if (desired.role().isPresent()) { // it would start with the role in its own configuration
            return Optional.of("an action has set its role");
        }
        ActionsSnapshot actions = view.actions();
        return view.records()
                .packageOf(key)
                .map(name -> "the package " + name + " runs it")
                .or(() -> actions.maintenanceOf(key).map(name -> name + " is in maintenance"))
                .or(() -> actions.masterRules().rival(key).map(other -> other + " is a master, too"));
    }

    private Optional<String> ofHost(ServiceDefinition service) {
        return isAtHome(service)
                ? Optional.empty()
                : Optional.of("it is not on the host of " + view.status().viewer());
    }

    /** Returns whether a service is on the host of this node. Commands that work from anywhere do not show that. */
    boolean isAtHome(ServiceDefinition service) {
        String host = service.info().host();
        if (ServiceHosts.isLoopback(host)) {
            return true;
        }
        var order = new ActionOrder(Level.SERVICES, ActionType.RESTART, service.name());
        return view.actions().homes().isHome(view.status().viewerId(), order)
                && (service.handling().local().contains(order.type().word())
                        || !ServiceHosts.nodesOn(host, view.status().nodes()).isEmpty());
    }

    /** Returns whether the node that monitors a service has found it failing, too. That shows nothing if it examines another host. */
    boolean isAgreed(ServiceDefinition service, boolean isReporter) {
        return (!isReporter && service.handling().local().contains(Handling.PROBE))
                || view.records()
                        .state(service.key())
                        .filter(record -> !record.responds())
                        .isPresent();
    }
}
