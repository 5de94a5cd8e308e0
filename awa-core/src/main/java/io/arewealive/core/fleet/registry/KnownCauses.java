package io.arewealive.core.fleet.registry;

import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.problems.TargetFacts;
import io.arewealive.core.problems.TargetFacts.HostNode;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the facts that may explain the failure of a service, machine or check. {@link Mutes} then decides whether
 * those facts suppress the alert.
 */
public final class KnownCauses {

    private static final Set<Presence> ANSWERS = Set.of(Presence.SERVING, Presence.ANSWERING, Presence.REFUSED);

    private KnownCauses() {}

    /**
     * Returns the first known cause that explains the state of a target; empty if the state should raise an alert.
     *
     * @param key the key of the service, instance or check
     * @param host the host that the target runs on
     */
    public static Optional<String> findCause(
            String key, String host, RegistrySnapshot snapshot, ClusterStatus status, Instant now) {
        return Mutes.causeOf(facts(key, host, snapshot, status, now), now);
    }

    /**
     * Returns a known cause, which explains a failure, if the service may still be starting. That is the case if the
     * service was monitored before its host rebooted, and has not been seen running since the reboot.
     *
     * @param lastHealthy when this node last saw the service running. Any earlier time may be passed instead
     */
    public static Optional<String> findStartup(
            String key, Instant lastHealthy, RegistrySnapshot snapshot, ClusterStatus status, Instant now) {
        ServiceRecord record = snapshot.state(key).orElse(null);
        if (record == null || Level.of(key) != Level.SERVICES) {
            return Optional.empty();
        }
        Instant stored = record.code() == StateCode.RUNNING ? record.since() : record.monitoredSince();
        return Mutes.startupGrace(
                facts(key, record.info().host(), snapshot, status, now),
                stored.isAfter(lastHealthy) ? stored : lastHealthy,
                now);
    }

    private static TargetFacts facts(
            String key, String host, RegistrySnapshot snapshot, ClusterStatus status, Instant now) {
        boolean isCheck = Level.of(key) == Level.CHECKS;
        String checkedNode = isCheck ? LocalCheck.of(key).node() : "";
        return new TargetFacts(
                intent(key, snapshot, now),
                acknowledgement(key, snapshot),
                dependency(key, host, snapshot, now),
                nodes(status, node -> isCheck ? node.name().equals(checkedNode) : ServiceHosts.isOf(node, host)),
                nodes(status, node -> !isCheck && canProbe(node, key, snapshot)),
                ServiceHosts.isLoopback(host),
                snapshot.state(key)
                        .filter(record -> record.code() != StateCode.RUNNING && !record.suppressed())
                        .map(ServiceRecord::since),
                () -> !isCheck && answers(host, snapshot, status));
    }

    private static Optional<String> acknowledgement(String key, RegistrySnapshot snapshot) {
        return snapshot.desiredState(key)
                .acknowledgement()
                .filter(seen -> since(key, snapshot).equals(Optional.of(seen.since())))
                .map(seen -> "acknowledged by " + seen.by());
    }

    private static Optional<String> dependency(String key, String host, RegistrySnapshot snapshot, Instant now) {
        return switch (Level.of(key)) {
            case SERVICES -> instance(host, snapshot);
            case CHECKS -> failedDependencyOf(key, snapshot).or(() -> ofRepairedService(key, snapshot, now));
            case INSTANCES -> Optional.empty();
        };
    }

    /**
     * Returns the reason why a target is not expected to run now, such as maintenance, a running action or a requested
     * stop.
     */
    private static Optional<String> intent(String key, RegistrySnapshot snapshot, Instant now) {
        DesiredServiceState desired = snapshot.desiredState(key);
        return desired.maintenanceAt(now)
                .map(rest -> "in maintenance until " + rest.until().truncatedTo(ChronoUnit.SECONDS)
                        + (rest.reason().isEmpty() ? "" : ": " + rest.reason()))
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

    /** Returns a known cause if the given check depends on another check that is failing on the same node. */
    private static Optional<String> failedDependencyOf(String key, RegistrySnapshot snapshot) {
        String node = LocalCheck.of(key).node();
        return snapshot.state(key)
                .map(record -> record.info().cluster())
                .filter(depends -> !depends.isEmpty())
                .filter(depends -> snapshot.state(new LocalCheck(depends, node).key())
                        .filter(other -> ServiceRecord.isFailedCheck(other.code()))
                        .isPresent())
                .map(KnownCauses::failedDependency);
    }

    /** Returns the cause text for checks that depend on the given failed check. */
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

    /** Returns a known cause if the instance with the given host is known not to be running. */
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

    private static List<HostNode> nodes(ClusterStatus status, Predicate<NodeStatus> isSelected) {
        return status.nodes().stream()
                .filter(isSelected)
                .map(KnownCauses::describe)
                .toList();
    }

    static HostNode describe(NodeStatus node) {
        return new HostNode(node, OfflineReason.of(node.reason()) == OfflineReason.DID_NOT_RETURN);
    }

    /**
     * Returns true if an online node gets a response from any service or machine on the given host. A refused
     * connection counts as a response.
     */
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

    private static boolean canProbe(NodeStatus node, String key, RegistrySnapshot snapshot) {
        StoredRecord<Prober> stored = snapshot.probers().get(node.id().toString());
        return stored != null
                && stored.record()
                        .filter(prober -> prober.services().contains(key))
                        .isPresent();
    }
}
