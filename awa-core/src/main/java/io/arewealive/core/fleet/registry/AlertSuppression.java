package io.arewealive.core.fleet.registry;

import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Determines why a problem of a service causes no alert. */
public final class AlertSuppression {

    private static final Duration REBOOT = Duration.ofMinutes(2);

    /** A host that shuts down may stop its services this long before its node. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(10);

    private static final Set<Presence> ANSWERS = Set.of(Presence.SERVING, Presence.ANSWERING, Presence.REFUSED);

    private AlertSuppression() {}

    /**
     * Returns the first cause that explains the state of a service; empty if it should cause an alert.
     *
     * @param key of the service, the instance or the check
     * @param host the host that it runs on
     */
    public static Optional<String> findCause(
            String key, String host, RegistrySnapshot snapshot, ClusterStatus status, Instant now) {
        return intent(key, snapshot, now)
                .or(() -> snapshot.desiredState(key)
                        .acknowledgement()
                        .filter(seen -> since(key, snapshot).equals(Optional.of(seen.since())))
                        .map(seen -> "acknowledged by " + seen.by()))
                .or(() -> Level.of(key) == Level.SERVICES ? instance(host, snapshot) : Optional.empty())
                .or(() -> Level.of(key) == Level.CHECKS
                        ? failedDependencyOf(key, snapshot).or(() -> ofRepairedService(key, snapshot, now))
                        : Optional.empty())
                .or(() -> Level.of(key) == Level.CHECKS
                        ? status.nodes().stream()
                                .filter(node ->
                                        node.name().equals(LocalCheck.of(key).node()))
                                .findFirst()
                                .flatMap(node -> cause(node, key, snapshot))
                        : node(key, host, snapshot, status, now).or(() -> probers(key, host, snapshot, status)));
    }

    /** Returns why a target need not run now. */
    private static Optional<String> intent(String key, RegistrySnapshot snapshot, Instant now) {
        DesiredServiceState desired = snapshot.desiredState(key);
        return desired.maintenanceAt(now)
                .map(rest ->
                        "in maintenance until " + rest.until() + (rest.reason().isEmpty() ? "" : ": " + rest.reason()))
                .or(() -> runningAction(key, snapshot)
                        .filter(action -> !action.followsFailure())
                        .map(action -> "action " + action.id() + " is running: "
                                + action.order().text()))
                .or(() -> desired.stopped() ? Optional.of("it was stopped by an action") : Optional.empty())
                .or(() -> snapshot.packageOf(key).stream()
                        .flatMap(name -> snapshot.idlePackages().getOrDefault(name, List.of()).stream())
                        .filter(idle -> idle.until().isAfter(now))
                        .map(IdlePackage::cause)
                        .findFirst());
    }

    private static Optional<String> ofRepairedService(String key, RegistrySnapshot snapshot, Instant now) {
        return Optional.ofNullable(snapshot.checks().get(LocalCheck.of(key).check()))
                .flatMap(StoredRecord::record)
                .flatMap(ScheduledCheck::repairs)
                .flatMap(name ->
                        intent(Level.SERVICES.key(name), snapshot, now).map(why -> "service " + name + ": " + why));
    }

    private static Optional<Instant> since(String key, RegistrySnapshot snapshot) {
        return snapshot.state(key).map(ServiceRecord::since);
    }

    /** Returns the cause if the check that this one depends on fails on the same node. */
    private static Optional<String> failedDependencyOf(String key, RegistrySnapshot snapshot) {
        String node = LocalCheck.of(key).node();
        return snapshot.state(key)
                .map(record -> record.info().cluster())
                .filter(depends -> !depends.isEmpty())
                .filter(depends -> snapshot.state(new LocalCheck(depends, node).key())
                        .filter(other -> ServiceRecord.isFailedCheck(other.code()))
                        .isPresent())
                .map(AlertSuppression::failedDependency);
    }

    /** Returns the cause for checks that depend on a failed one. */
    public static String failedDependency(String check) {
        return "the check " + check + " fails on the same node";
    }

    /** Returns the action that is running on a resource. */
    static Optional<Action> runningAction(String key, RegistrySnapshot snapshot) {
        return snapshot.actions().values().stream()
                .flatMap(read -> read.record().stream())
                .filter(action ->
                        action.is(ActionState.RUNNING) && action.order().key().equals(key))
                .findFirst();
    }

    /** Returns the cause if the instance that the service runs on is known not to run. */
    private static Optional<String> instance(String host, RegistrySnapshot snapshot) {
        return snapshot.states().tailMap(Level.INSTANCES.key("")).entrySet().stream()
                .takeWhile(each -> Level.of(each.getKey()) == Level.INSTANCES)
                .filter(each -> each.getValue()
                        .record()
                        .filter(record -> record.info().host().equals(host)
                                && record.code() != StateCode.RUNNING
                                && record.code() != StateCode.UNKNOWN)
                        .isPresent())
                .findFirst()
                .map(each -> "instance " + Level.nameIn(each.getKey()) + " is " + text(each.getValue()));
    }

    private static String text(StoredRecord<ServiceRecord> read) {
        return read.record().orElseThrow().code().text();
    }

    /** Returns the cause if every node on the host is known to be away or in maintenance. */
    private static Optional<String> node(
            String key, String host, RegistrySnapshot snapshot, ClusterStatus status, Instant now) {
        List<NodeStatus> nodes = status.nodes().stream()
                .filter(node -> ServiceHosts.isOf(node, host))
                .toList();
        List<String> causes = nodes.stream()
                .flatMap(node -> cause(node, key, snapshot).stream())
                .toList();
        boolean isOnlyAwaStopped =
                nodes.stream().anyMatch(node -> isLongStopped(node, now)) && answers(host, snapshot, status);
        return causes.size() == nodes.size() && !isOnlyAwaStopped
                ? causes.stream().findFirst()
                : Optional.empty();
    }

    /** Returns whether a node was stopped without maintenance, and for longer than the reboot of its host would explain. */
    static boolean isLongStopped(NodeStatus node, Instant now) {
        return node.maintenance().isEmpty()
                && (node.state() == NodeState.LEFT
                        ? node.since().plus(REBOOT).isBefore(now)
                        : OfflineReason.of(node.reason()) == OfflineReason.DID_NOT_RETURN);
    }

    /** Returns whether an online node gets an answer from a service or machine on this host, even a refusal. */
    private static boolean answers(String host, RegistrySnapshot snapshot, ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .flatMap(node ->
                        Stream.ofNullable(snapshot.probers().get(node.id().toString())))
                .flatMap(stored -> stored.record().stream())
                .flatMap(prober -> prober.services().stream())
                .flatMap(key -> snapshot.state(key).stream())
                .anyMatch(record -> record.info().host().equalsIgnoreCase(host) && ANSWERS.contains(record.presence()));
    }

    /** Returns the cause if all nodes that have a service are in maintenance and none probes it, or if it is local to nodes that are in maintenance or lost. */
    private static Optional<String> probers(String key, String host, RegistrySnapshot snapshot, ClusterStatus status) {

        List<NodeStatus> nodes = status.nodes().stream()
                .filter(node -> Optional.ofNullable(
                                snapshot.probers().get(node.id().toString()))
                        .flatMap(StoredRecord::record)
                        .filter(prober -> prober.services().contains(key))
                        .isPresent())
                .toList();
        Predicate<NodeStatus> explains = node -> ServiceHosts.isLoopback(host)
                ? node.maintenance().isPresent() || node.state() == NodeState.OFFLINE
                : node.maintenance().isPresent() && node.state() != NodeState.ONLINE;
        return nodes.stream().allMatch(explains)
                ? nodes.stream().findFirst().flatMap(node -> cause(node, key, snapshot))
                : Optional.empty();
    }

    /** The absence of a node explains no failure that has alarmed before it. That alert would otherwise be cleared without a recovery. */
    private static Optional<String> cause(NodeStatus node, String key, RegistrySnapshot snapshot) {
        if (node.maintenance().isPresent()) {
            return Optional.of(node.name() + " is in maintenance");
        }
        boolean hasFailedBefore = snapshot.state(key)
                .filter(record -> record.code() != StateCode.RUNNING && !record.suppressed())
                .filter(record -> record.since().plus(SHUTDOWN).isBefore(node.since()))
                .isPresent();
        return hasFailedBefore || node.state() == NodeState.ONLINE || node.state() == NodeState.UNKNOWN
                ? Optional.empty()
                : Optional.of(node.state().describe(node.name()));
    }
}
