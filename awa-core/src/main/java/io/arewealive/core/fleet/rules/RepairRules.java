package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.MasterRules.Objection;
import io.arewealive.core.fleet.action.RedisStartRules;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether this node is currently forbidden to repair a target, regardless of the probe results. The same rules
 * apply to services, scheduled checks and one-off check runs.
 */
public record RepairRules(FleetView view) {
    /**
     * How long to wait for a check to pass after its repair action, because a program that the action has started needs
     * time to come up.
     */
    public static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    /**
     * Returns the reason why the repair action of a check must not run; empty if it may run.
     *
     * @param service the name of the service that the check repairs
     */
    public Optional<String> forbidAction(Optional<String> service) {
        return maintenanceOfNode()
                .or(() -> service.flatMap(name ->
                        ofService(Level.SERVICES.key(name)).map(why -> "for the service " + name + ", " + why)));
    }

    /**
     * Returns the reason why an already queued automatic restart must not start. The rules were checked when the
     * restart was queued, but the write that queued the restart could not be made conditional on all rules. The rules
     * are therefore checked again here.
     */
    public Optional<String> forbidQueuedRestart(String key) {
        return maintenanceOfNode().or(() -> ofDesiredState(key));
    }

    /** Returns the reason why this node must not restart a service, although another node might be allowed to. */
    Optional<String> ofThisNode(ServiceDefinition service) {
        return maintenanceOfNode().or(() -> ofHost(service));
    }

    Optional<String> maintenanceOfNode() {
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
        // Do not restart a service whose role an action has assigned, for example by a promotion. The restarted service
        // would lose that role, and take the role from its own configuration.
        if (desired.role().isPresent()) {
            return Optional.of("an action has set its role");
        }
        ActionsSnapshot actions = view.actions();
        return view.records()
                .packageOf(key)
                .map(name -> "the package " + name + " runs it")
                .or(() -> actions.maintenanceOf(key).map(name -> name + " is in maintenance"))
                .or(() -> actions.masterRules().rival(key).map(other -> other + " is a master, too"))
                .or(() -> new RedisStartRules(actions).startRefusal(key).map(Objection::reason));
    }

    private Optional<String> ofHost(ServiceDefinition service) {
        return isAtHome(service)
                ? Optional.empty()
                : Optional.of("it is not on the host of " + view.status().viewer());
    }

    /**
     * Returns true if the service runs on this node's host.
     *
     * <p>The service's configured host may not match the host of any node. The service is then assumed to run here only
     * if no other host has a restart command for the service, and this node's command is not declared to work anywhere.
     */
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

    /**
     * Returns true if the service's stored state confirms the failure that this node has found. The stored state is
     * written by a single node, called the reporting node.
     *
     * <p>Also returns true if the stored state cannot confirm the failure. That is the case if the probe examines the
     * local host and another node is the reporting node. The other node's result says nothing about this node's host.
     */
    boolean isAgreed(ServiceDefinition service, boolean isReporter) {
        return (!isReporter && service.handling().local().contains(Handling.PROBE))
                || view.records()
                        .state(service.key())
                        .filter(record -> !record.responds())
                        .isPresent();
    }
}
