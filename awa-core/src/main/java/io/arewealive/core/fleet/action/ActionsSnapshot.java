package io.arewealive.core.fleet.action;

import static java.util.Comparator.comparing;

import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Decides which node runs which action, based on a consistent snapshot. Every node makes the same decisions from the
 * same data without communication; if two nodes write at the same time, the store accepts only one of the writes. Has
 * no side effects.
 *
 * @param actions the actions by id
 * @param available the online nodes that can run actions
 * @param probers all nodes that can run actions, including offline nodes
 * @param states the states of services and instances, by key, with their current roles
 * @param isInMaintenance tests whether the resource with a given key is in maintenance
 * @param isStopped tests whether the resource with a given key was stopped by an action
 * @param nodes the nodes in the node table
 * @param now the current time
 */
public record ActionsSnapshot(
        Map<Long, Action> actions,
        Collection<Prober> available,
        Collection<Prober> probers,
        Map<String, ServiceRecord> states,
        Predicate<String> isInMaintenance,
        Predicate<String> isStopped,
        List<NodeStatus> nodes,
        Instant now) {

    private static final Duration INITIAL_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

    /** Returns the actions that this node must update, in their new state. */
    public List<Action> next(Assignment self) {
        List<Action> next = new ArrayList<>();
        for (Action action : actions.values()) {
            if (action.is(ActionState.WAITING)) {
                Optional<String> refusal = refusal(action);
                if (refusal.isPresent()) {
                    Action refused = action.refused(refusal.get(), now);
                    ifDecidedHere(refused, self).ifPresent(next::add);
                } else if (isMisplaced(action, self)) {
                    next.add(action.refused(misplaced(action.order()), now));
                } else if (waitsFor(action).isEmpty()
                        && assignee(action.order())
                                .filter(who -> who.node().equals(self.node()))
                                .isPresent()) {
                    next.add(action.started(self, now));
                }
            } else if (action.is(ActionState.RUNNING)
                    && action.progress()
                            .assignment()
                            .filter(turn -> !isLost(turn, self))
                            .isEmpty()) {
                // The node that was running this action has failed or restarted. Normally, the node that ifDecidedHere
                // selects records the failure. If the action was assigned to this node itself, always record the
                // failure here, because the other nodes do not notice a quick restart.
                boolean wasOwn =
                        action.progress().assignment().map(Assignment::node).equals(Optional.of(self.node()));
                if (wasOwn || ifDecidedHere(action, self).isPresent()) {
                    next.add(action.nodeFailed(now));
                }
            }
        }
        return next;
    }

    /** Returns the rules that decide whether a service may be promoted or switched to. */
    public MasterRules masterRules() {
        return new MasterRules(states, actions.values());
    }

    /** Returns the replication state of a service; empty if the service has none. */
    public Optional<ReplicationRecord> replication(String key) {
        ServiceRecord record = states.get(key);
        return record == null ? Optional.empty() : record.replication();
    }

    /** Returns whether a service was running at its last confirmed probe. */
    public boolean isServing(String key) {
        ServiceRecord record = states.get(key);
        return record != null && record.responds();
    }

    /**
     * Returns the key of another service in the given master's group that is running as a primary, for example after a
     * manual failover.
     */
    public Optional<String> otherPrimary(String master) {
        return masterRules().group(master).stream()
                .filter(key -> !key.equals(master)
                        && isServing(key)
                        && replication(key)
                                .filter(found -> found.state() == ReplicationState.PRIMARY)
                                .isPresent())
                .findFirst();
    }

    public ServiceHomes homes() {
        return new ServiceHomes(probers, states, nodes);
    }

    /**
     * Returns true if this node is the action's assignee, but must refuse the action because the command has to run on
     * another host. An action with a start condition is not refused. Instead, the action waits for a node on the
     * target's host.
     *
     * <p>Other refusals are recorded by the node that {@link #ifDecidedHere} selects. This refusal is recorded by the
     * assignee, because the selected node might not know the rule about hosts.
     */
    private boolean isMisplaced(Action action, Assignment self) {
        return action.when().isEmpty()
                && delay(action).isEmpty()
                && states.containsKey(action.order().key())
                && assignee(action.order())
                        .filter(who -> who.node().equals(self.node()) && !homes().mayRun(who, action.order()))
                        .isPresent();
    }

    private String misplaced(ActionOrder order) {
        String prefix = "awa." + order.level().word() + "." + order.name();
        return "its command may run only on the host " + hostOf(order.key()).orElse("of the service")
                + ", and no online node with that command is known to be there; start that node, or correct " + prefix
                + ".host; only if the command works from any host, as with ssh, set " + prefix + ".commands=anywhere";
    }

    /** Returns the action that is running on a target. */
    public Optional<Action> runningOn(String key) {
        return actions.values().stream()
                .filter(action ->
                        action.is(ActionState.RUNNING) && action.order().key().equals(key))
                .findFirst();
    }

    /**
     * Returns an unfinished action that blocks the automatic repair of a service. The blocking actions are:
     *
     * <ul>
     *   <li>any action on the service itself,
     *   <li>a role change (promote or demote) in the service's group, and
     *   <li>a running, operator-requested action on another service in the same cluster.
     * </ul>
     *
     * <p>However, the following actions never block a repair:
     *
     * <ul>
     *   <li>an action that is waiting for its start condition,
     *   <li>a failed start or restart, and
     *   <li>a refused action, unless the action is a role change.
     * </ul>
     */
    public Optional<Action> openOnGroup(String key) {
        MasterRules rules = masterRules();
        return actions.values().stream()
                .filter(action -> !action.is(ActionState.WAITING)
                        || action.when().stream().allMatch(this::isFulfilled))
                .filter(action ->
                        !action.is(ActionState.FAILED) || !action.order().type().expectsRunning())
                .filter(action ->
                        !action.wasRefused() || action.order().type().role().isPresent())
                .filter(action -> action.order().key().equals(key)
                        || (rules.isSameGroup(key, action.order().key())
                                && (action.order().type().role().isPresent()
                                        || (rules.isInCluster(key)
                                                && action.is(ActionState.RUNNING)
                                                && !action.options().isRepair()))))
                .findFirst();
    }

    /** Returns an operator-requested action that is waiting only for the given repair action to finish. */
    public Optional<Action> requestBehind(Action repair) {
        return actions.values().stream()
                .filter(action ->
                        action.is(ActionState.WAITING) && action.when().isEmpty())
                .filter(action -> action.order().key().equals(repair.order().key()))
                .filter(action -> before(action).isEmpty() || action.after().equals(OptionalLong.of(repair.id())))
                .findFirst();
    }

    /** Returns the reason why a waiting action must fail without being run; empty if there is none. */
    private Optional<String> refusal(Action action) {
        if (action.options().expires().filter(end -> !end.isAfter(now)).isPresent()) {
            return Optional.of("it expired before it could start");
        }
        ActionOrder order = action.order();
        if (order.type() == ActionType.PROMOTE && delay(action).isEmpty()) {
            return masterRules().promoteRefusal(order.key()).map(MasterRules.Objection::reason);
        }
        if (order.type() == ActionType.DEMOTE
                && action.when().isEmpty()
                && delay(action).isEmpty()
                && assignee(action.order()).isEmpty()) {
            // No online node can run the demote action, so fail the action instead of waiting. The master's host may be
            // lost, and an operator must decide how to continue.
            return Optional.of("no node that is online has " + setting(order));
        }
        return Optional.empty();
    }

    /**
     * Returns the action if this node is responsible for updating the action's record; otherwise empty. Use this method
     * for actions that no node is running. Rendezvous hashing picks the responsible node among the online nodes.
     */
    private Optional<Action> ifDecidedHere(Action action, Assignment self) {
        return nodes.stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .map(NodeStatus::id)
                .max(comparing(node -> RendezvousHash.of("action/" + action.id(), node)))
                .filter(self.node()::equals)
                .map(unused -> action);
    }

    private boolean isLost(Assignment turn, Assignment self) {
        return turn.node().equals(self.node())
                ? turn.start() != self.start()
                : nodes.stream()
                        .filter(node -> node.id().equals(turn.node()))
                        .allMatch(node -> node.state() == NodeState.OFFLINE || node.state() == NodeState.LEFT);
    }

    /** Returns what a waiting action is waiting for; empty if it can start. */
    public Optional<String> waitsFor(Action action) {
        return delay(action)
                .or(() -> assignee(action.order()).isPresent()
                        ? Optional.empty()
                        : Optional.of("for a node that can do it: none that is online has " + setting(action.order())))
                .or(() -> assignee(action.order())
                        .filter(who -> !homes().mayRun(who, action.order()))
                        .map(any ->
                                "for the node on the host of " + action.order().name()));
    }

    /** Returns what an action is waiting for, other than a node that can run it. */
    private Optional<String> delay(Action action) {
        return before(action)
                .or(() -> busy(action))
                .or(() -> action.when()
                        .filter(condition -> !isFulfilled(condition))
                        .map(wanted -> "until " + wanted.text()))
                .or(() -> action.when()
                        .flatMap(unused -> maintenance(action))
                        .map(name -> "until the maintenance of " + name + " is over"))
                .or(() -> retryDelay(action))
                .or(() -> masterRules().waitsFor(action));
    }

    /**
     * Returns the name of a resource whose maintenance delays the action. The candidates are the target, the target's
     * instance, a node on the target's host, and the node that would run the action.
     */
    private Optional<String> maintenance(Action action) {
        String key = action.order().key();
        Optional<NodeId> runner = assignee(action.order()).map(Prober::node);
        return maintenanceOf(key)
                .or(() -> nodes.stream()
                        .filter(node -> node.maintenance().isPresent())
                        .filter(node -> isOn(node.id(), hostOf(key)) || runner.equals(Optional.of(node.id())))
                        .map(NodeStatus::name)
                        .findFirst());
    }

    /**
     * Returns the name of the target if the target is in maintenance. Otherwise, returns the name of the target's
     * instance if that instance is in maintenance.
     */
    public Optional<String> maintenanceOf(String key) {
        if (isInMaintenance.test(key)) {
            return Optional.of(Level.nameIn(key));
        }
        Optional<String> host = hostOf(key);
        return states.keySet().stream()
                .filter(other -> Level.of(other) == Level.INSTANCES && isInMaintenance.test(other))
                .filter(instance -> host.isPresent() && host.equals(hostOf(instance)))
                .map(Level::nameIn)
                .findFirst();
    }

    /** Returns true if the target, the target's instance, or a node on the target's host is in maintenance. */
    public boolean isAffectedByMaintenance(String key) {
        return maintenanceOf(key).isPresent()
                || nodes.stream().anyMatch(node -> node.maintenance().isPresent() && isOn(node.id(), hostOf(key)));
    }

    private Optional<String> hostOf(String key) {
        return Optional.ofNullable(states.get(key))
                .map(record -> record.info().host())
                .filter(host -> !host.isEmpty());
    }

    private Optional<String> before(Action action) {
        Action previous =
                action.after().isPresent() ? actions.get(action.after().getAsLong()) : null;
        if (previous == null) {
            return Optional.empty();
        }
        long before = previous.id();
        return Optional.of(
                previous.isStuck()
                        ? "for action " + before + ", which failed; see the status for the remedy"
                        : "for action " + before);
    }

    /**
     * Returns a wait reason if another action is running on the same resource, because two actions on one resource must
     * never run at once.
     */
    private Optional<String> busy(Action action) {
        return runningOn(action.order().key()).map(other -> "for action " + other.id());
    }

    /**
     * Returns whether a condition is fulfilled. An instance with an online node counts as running, even if it is not
     * monitored.
     */
    public boolean isFulfilled(ActionCondition condition) {
        return states.entrySet().stream()
                        .anyMatch(each -> condition.appliesTo(
                                        each.getKey(), each.getValue().info().host())
                                && !(isRunning(condition) && isStopped.test(each.getKey()))
                                && (isRunning(condition)
                                        ? each.getValue().responds()
                                        : each.getValue().code().text().equals(condition.state())))
                || (condition.level() == Level.INSTANCES && isRunning(condition) && isNodeAt(condition.ip()));
    }

    private static boolean isRunning(ActionCondition condition) {
        return condition.state().equals(StateCode.RUNNING.text());
    }

    /** Returns whether a node is online at an address. */
    public boolean isNodeAt(String ip) {
        return nodes.stream().anyMatch(node -> node.state() == NodeState.ONLINE && ServiceHosts.isOf(node, ip));
    }

    private Optional<String> retryDelay(Action action) {
        int failures = action.progress().attempt() - 1;
        if (failures <= 0) {
            return Optional.empty();
        }
        Duration pause = Backoff.after(failures, INITIAL_RETRY_DELAY, MAX_RETRY_DELAY);
        return action.progress().since().isAfter(now.minus(pause))
                ? Optional.of("for its next attempt, " + (failures + 1) + " of "
                        + (action.options().retries() + 1) + "; the last: "
                        + action.progress().problem().orElse(""))
                : Optional.empty();
    }

    private static String setting(ActionOrder order) {
        return "awa." + order.level().word() + "." + order.name() + "."
                + order.type().word();
    }

    /** Returns true if the given node is the one that runs an action, and is on a host that allows it. */
    public boolean isRunBy(NodeId node, ActionOrder order) {
        return assignee(order)
                .filter(who -> who.node().equals(node) && homes().mayRun(who, order))
                .isPresent();
    }

    /**
     * Returns the node that runs an action. For a service, a node on the service's host is preferred. For an instance,
     * a node on a different host is preferred, because a node that stops its own host does not see the outcome.
     * Rendezvous hashing decides between equally suitable nodes.
     */
    private Optional<Prober> assignee(ActionOrder order) {
        String key = order.key();
        Optional<String> host = hostOf(key);
        boolean wantsHost = order.level() == Level.SERVICES;
        // The first comparison below prefers the nodes that may run the command: a command that acts on the local host
        // may run only on the target's host. Earlier versions do not report which of their commands act on the local
        // host. Skip the comparison while a node with such a version is available, so that all nodes choose the same
        // assignee.
        boolean isAgreed =
                available.stream().allMatch(prober -> prober.bindings().isPresent());
        return available.stream()
                .filter(prober -> prober.can(order.type().word(), key))
                .max(comparing((Prober prober) -> !isAgreed || homes().mayRun(prober, order))
                        .thenComparing(prober -> isOn(prober.node(), host) == wantsHost)
                        .thenComparing(prober -> RendezvousHash.of(key, prober.node())));
    }

    private boolean isOn(NodeId id, Optional<String> host) {
        return host.stream()
                .flatMap(each -> ServiceHosts.nodesOn(each, nodes).stream())
                .anyMatch(node -> node.id().equals(id));
    }
}
