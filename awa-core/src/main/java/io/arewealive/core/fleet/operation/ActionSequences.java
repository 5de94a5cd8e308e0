package io.arewealive.core.fleet.operation;

import io.arewealive.core.fleet.action.ActionCondition;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.records.RejectedException;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines the sequence of actions that a command requires.
 *
 * @param page the stored records
 * @param actions the queued actions
 * @param instances the status of the instances
 */
record ActionSequences(RegistrySnapshot page, ActionsSnapshot actions, List<InstanceStatus> instances) {

    private static final Set<ActionType> ON_INSTANCE =
            Set.of(ActionType.START, ActionType.RESTART, ActionType.INSTALL, ActionType.BOOTSTRAP);

    /** Returns whether any node can run this action, including nodes that are not available now. */
    boolean can(Level level, ActionType type, String name) {
        return page.probers().values().stream()
                .flatMap(read -> read.record().stream())
                .anyMatch(prober -> prober.can(type.word(), level.key(name)));
    }

    /**
     * Returns the requests for one action on a service. If the action needs the service's instance (the machine that
     * runs the service) and the instance is down, a request to start the instance comes first. For a start action, a
     * request to bootstrap the service follows.
     */
    List<ActionRequest> of(ActionType type, ServiceStatus service) {
        var order = new ActionOrder(Level.SERVICES, type, service.name());
        Optional<InstanceStatus> below = instances.stream()
                .filter(instance -> instance.ip().equals(service.host()) && isDown(instance))
                .findFirst();
        if (below.isEmpty() || !ON_INSTANCE.contains(type)) {
            return List.of(new ActionRequest(order, false));
        }
        String instance = below.get().name();
        List<ActionRequest> steps = new ArrayList<>();
        if (can(Level.INSTANCES, ActionType.START, instance) && !isStartQueued(instance)) {
            steps.add(new ActionRequest(new ActionOrder(Level.INSTANCES, ActionType.START, instance), false));
        }
        Optional<ActionCondition> runs =
                Optional.of(new ActionCondition(Level.INSTANCES, service.host(), StateCode.RUNNING.text()));
        if (type == ActionType.START && can(Level.SERVICES, ActionType.BOOTSTRAP, service.name())) {
            steps.add(new ActionRequest(
                    new ActionOrder(Level.SERVICES, ActionType.BOOTSTRAP, service.name()), runs, !steps.isEmpty()));
        }
        steps.add(new ActionRequest(order, runs, !steps.isEmpty()));
        return steps;
    }

    /**
     * Returns true if the instance is not running. An instance that an action has stopped counts as down, because its
     * probed state may not have been updated yet.
     */
    private boolean isDown(InstanceStatus instance) {
        boolean wasStopped =
                page.desiredState(Level.INSTANCES.key(instance.name())).stopped();
        return wasStopped || (instance.code() != StateCode.RUNNING && !actions.isNodeAt(instance.ip()));
    }

    private boolean isStartQueued(String instance) {
        String key = Level.INSTANCES.key(instance);
        return actions.actions().values().stream()
                .anyMatch(action -> action.order().type() == ActionType.START
                        && action.order().key().equals(key)
                        && !action.isStuck());
    }

    /**
     * Returns the actions for a rolling restart. The slaves restart one after the other. Then the first slave that can
     * be promoted takes over from the master, which restarts last. Services that were stopped on request are skipped,
     * unless all selected services are stopped.
     */
    List<ActionRequest> rollingRestart(List<ServiceStatus> selected) {
        List<ServiceStatus> wanted = selected.stream()
                .filter(service -> !actions.isStopped().test(Level.SERVICES.key(service.name())))
                .toList();
        List<ServiceStatus> services = wanted.isEmpty() ? selected : wanted;
        List<ServiceStatus> slaves = services.stream()
                .filter(service -> !isMaster(service))
                .sorted(Comparator.comparing(ServiceStatus::name))
                .toList();
        List<ActionRequest> steps = new ArrayList<>();
        slaves.forEach(slave -> restart(slave, steps));
        services.stream().filter(ActionSequences::isMaster).forEach(master -> {
            requireActualPrimary(master);
            List<ServiceStatus> candidates = selected.stream()
                    .filter(each -> !isMaster(each)
                            && each.kind().equals(master.kind())
                            && each.cluster().equals(master.cluster()))
                    .toList();
            successorAmong(candidates.stream().filter(slaves::contains))
                    .ifPresentOrElse(
                            slave -> addSwitch(master, slave, steps),
                            () -> requireNoSuccessorExpected(master, candidates));
            restart(master, steps);
        });
        return steps;
    }

    /**
     * Rejects a rolling restart if the expected master runs as a replica while another service runs as the primary.
     * Otherwise, the actual primary would be restarted first, as if it were a replica.
     */
    private void requireActualPrimary(ServiceStatus master) {
        String key = Level.SERVICES.key(master.name());
        boolean runsAsReplica = actions.replication(key)
                .filter(found -> found.state().isReplica())
                .isPresent();
        String actual = actions.otherPrimary(key).orElse(null);
        if (!runsAsReplica
                || actual == null
                || actions.replication(actual)
                        .filter(ReplicationRecord::isLasting)
                        .isEmpty()) {
            return;
        }
        String name = Level.nameIn(actual);
        if (can(Level.SERVICES, ActionType.PROMOTE, name)) {
            throw new RejectedException(
                    name + " runs as the primary, but AWA expects " + master.name() + "; switch to " + name + " first");
        }
    }

    /**
     * Rejects a rolling restart that would leave a group without its master. Called when no slave was found that can
     * take over from the master.
     *
     * <p>The restart is rejected only if the master is serving and at least one slave has a promote command, because
     * such a group is expected to have a master throughout the restart. Also, if the master lost its data in the
     * restart, the slaves would replicate that loss.
     */
    private void requireNoSuccessorExpected(ServiceStatus master, List<ServiceStatus> slaves) {
        List<String> promotable = slaves.stream()
                .map(ServiceStatus::name)
                .filter(name -> can(Level.SERVICES, ActionType.PROMOTE, name))
                .toList();
        if (!promotable.isEmpty() && isServing(master)) {
            throw new RejectedException(
                    "none of " + String.join(", ", promotable) + " is running, so no slave can replace the master "
                            + master.name() + "; start one and let it catch up, or use restart to accept an outage");
        }
    }

    /**
     * Returns the best slave to promote, among the slaves that are serving and have a promote command. A slave that is
     * disconnected or in maintenance is chosen only if there is no other.
     */
    Optional<ServiceStatus> successorAmong(Stream<ServiceStatus> slaves) {
        return slaves.filter(slave -> isServing(slave) && can(Level.SERVICES, ActionType.PROMOTE, slave.name()))
                .min(Comparator.comparing(this::missesWrites)
                        .thenComparing(this::isInMaintenance)
                        .thenComparing(ServiceStatus::name));
    }

    private boolean missesWrites(ServiceStatus service) {
        return actions.replication(Level.SERVICES.key(service.name()))
                .filter(found -> found.state().missesWrites())
                .isPresent();
    }

    private boolean isInMaintenance(ServiceStatus service) {
        return actions.isAffectedByMaintenance(Level.SERVICES.key(service.name()));
    }

    private static void restart(ServiceStatus service, List<ActionRequest> steps) {
        steps.add(new ActionRequest(
                new ActionOrder(Level.SERVICES, ActionType.RESTART, service.name()), !steps.isEmpty()));
    }

    /** Returns the actions that demote the master and then promote the slave. */
    List<ActionRequest> switchMaster(ServiceStatus master, ServiceStatus slave) {
        List<ActionRequest> steps = new ArrayList<>();
        addSwitch(master, slave, steps);
        return steps;
    }

    /**
     * Appends the demote and promote actions of a master switch. The demote action is added even if no node can run it.
     * In that case the action fails, and an operator must confirm that the master was demoted in another way.
     */
    private static void addSwitch(ServiceStatus master, ServiceStatus slave, List<ActionRequest> steps) {
        steps.add(new ActionRequest(
                new ActionOrder(Level.SERVICES, ActionType.DEMOTE, master.name(), Optional.of(slave.name())),
                !steps.isEmpty()));
        steps.add(new ActionRequest(
                new ActionOrder(Level.SERVICES, ActionType.PROMOTE, slave.name(), Optional.of(master.name())),
                !steps.isEmpty()));
    }

    /** Returns true if the service is serving its clients and no action is changing its state. */
    private boolean isServing(ServiceStatus service) {
        return page.state(Level.SERVICES.key(service.name()))
                .filter(record -> record.responds() && record.code() == service.code())
                .isPresent();
    }

    static boolean isMaster(ServiceStatus service) {
        return service.role().equals(ServiceInfo.MASTER);
    }
}
