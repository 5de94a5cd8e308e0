package io.arewealive.core.fleet.registry;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable snapshot of the monitoring records.
 *
 * @param states the states of services, instances and checks, by key
 * @param desiredStates the states that operators want the resources to be in, by key
 * @param probers the nodes that can monitor something, by their ids
 * @param checks the scheduled checks, by name
 * @param actions the actions that have not been completed, by id
 * @param restarts the automatic restarts of services, by key
 * @param idlePackages why the failover packages that run services are idle, by package name
 */
public record RegistrySnapshot(
        SortedMap<String, StoredRecord<ServiceRecord>> states,
        SortedMap<String, StoredRecord<DesiredServiceState>> desiredStates,
        SortedMap<String, StoredRecord<Prober>> probers,
        SortedMap<String, StoredRecord<ScheduledCheck>> checks,
        SortedMap<Long, StoredRecord<Action>> actions,
        SortedMap<String, StoredRecord<RestartRecord>> restarts,
        Map<String, List<IdlePackage>> idlePackages) {

    /** Extracts the monitoring records from a snapshot of all records. */
    public static RegistrySnapshot of(RecordSnapshot records) {
        return records.derived(RegistrySnapshot.class, RegistrySnapshot::read);
    }

    private static RegistrySnapshot read(RecordSnapshot records) {
        SortedMap<String, StoredRecord<ServiceRecord>> states = new TreeMap<>();
        for (Level level : Level.values()) {
            records.all(ServiceRecords.statesOf(level)).forEach((name, stored) -> {
                String key = level.key(name);
                // Skip malformed check keys, because clients can write arbitrary keys in this directory.
                if (level != Level.CHECKS || LocalCheck.isLocalCheck(key)) {
                    states.put(key, stored);
                }
            });
        }
        SortedMap<Long, StoredRecord<Action>> actions = new TreeMap<>();
        records.all(ActionRecords.ACTIONS)
                .values()
                .forEach(stored -> stored.record().ifPresent(action -> actions.put(action.id(), stored)));
        Map<String, List<IdlePackage>> idle = new HashMap<>();
        records.all(ServiceRecords.PROBERS).values().stream()
                .flatMap(stored -> stored.record().flatMap(Prober::bindings).stream())
                .flatMap(bindings -> bindings.packages().values().stream())
                .forEach(name -> idle.computeIfAbsent(name, same -> IdlePackage.of(name, records)));
        return new RegistrySnapshot(
                states,
                records.all(ServiceRecords.DESIRED_STATES),
                records.all(ServiceRecords.PROBERS),
                records.all(ServiceRecords.CHECKS),
                actions,
                records.all(ServiceRecords.RESTARTS),
                idle);
    }

    /** Returns whether there are no monitored resources, scheduled checks and actions. */
    public boolean isEmpty() {
        return states.isEmpty() && checks.isEmpty() && actions.isEmpty();
    }

    /** Returns the keys of all scheduled checks on the nodes that run them. The set is modifiable. */
    public Set<String> scheduledCheckKeys(ClusterStatus status) {
        return checks.keySet().stream()
                .flatMap(check -> status.nodes().stream().map(node -> new LocalCheck(check, node.name()).key()))
                .filter(this::isScheduledOrNoCheck)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns false if the key belongs to a check that is no longer scheduled on the node that the key names. Such a
     * key exists briefly, because a check's state is deleted a moment after the check is unscheduled. Returns true for
     * all other keys.
     */
    boolean isScheduledOrNoCheck(String key) {
        return Level.of(key) != Level.CHECKS
                || Optional.ofNullable(checks.get(LocalCheck.of(key).check()))
                        .filter(stored -> stored.record().stream()
                                .allMatch(check -> check.nodes()
                                        .contains(LocalCheck.of(key).node())))
                        .isPresent();
    }

    public Optional<ServiceRecord> state(String key) {
        return Optional.ofNullable(states.get(key)).flatMap(StoredRecord::record);
    }

    public long stateRevision(String key) {
        return Optional.ofNullable(states.get(key)).map(StoredRecord::revision).orElse(0L);
    }

    public long desiredRevision(String key) {
        return Optional.ofNullable(desiredStates.get(key))
                .map(StoredRecord::revision)
                .orElse(0L);
    }

    public Optional<RestartRecord> restarts(String key) {
        return Optional.ofNullable(restarts.get(key)).flatMap(StoredRecord::record);
    }

    /** Returns whether a target was stopped on request, and has been found serving afterwards. */
    public boolean hasRespondedSinceStop(String key) {
        return desiredState(key).stopped()
                && stateRevision(key) > desiredRevision(key)
                && state(key).filter(ServiceRecord::responds).isPresent();
    }

    /** Returns the name of the failover package that runs a service, if any node reports one. */
    public Optional<String> packageOf(String key) {
        return idlePackages.isEmpty()
                ? Optional.empty()
                : allProbers().stream()
                        .flatMap(prober -> prober.bindings().stream())
                        .flatMap(bindings ->
                                Stream.ofNullable(bindings.packages().get(key)))
                        .findFirst();
    }

    /** Returns all nodes that can monitor something, including offline nodes. */
    public List<Prober> allProbers() {
        return probers.values().stream().flatMap(each -> each.record().stream()).toList();
    }

    /**
     * Returns the online nodes that can monitor something, as observed by this node. This node always counts as online.
     */
    public List<Prober> availableProbers(ClusterStatus status) {
        return allProbers().stream()
                .filter(prober -> isAvailable(prober.node(), status))
                .toList();
    }

    private static boolean isAvailable(NodeId id, ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.id().equals(id))
                .map(NodeStatus::state)
                .anyMatch(state -> state == NodeState.ONLINE || id.equals(status.viewerId()));
    }

    /**
     * Returns the next time at which the status changes without any write, for example when a maintenance window
     * expires; {@link Instant#MAX} if there is no such time.
     */
    Instant nextExpiry(Instant now) {
        return Stream.of(
                        desiredStates.values().stream()
                                .flatMap(read -> read.record().flatMap(DesiredServiceState::maintenance).stream())
                                .map(ResourceMaintenance::until),
                        restarts.values().stream()
                                .flatMap(read -> read.record().stream())
                                .map(RestartRecord::shownUntil),
                        allProbers().stream()
                                .flatMap(prober -> prober.unreachable().stream())
                                .flatMap(Set::stream)
                                .flatMap(key -> state(key).stream())
                                .map(ReachabilityProblems::shownFrom),
                        idlePackages.values().stream().flatMap(List::stream).map(IdlePackage::until))
                .flatMap(Function.identity())
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Returns whether a resource exists, even if it has not been probed yet. */
    public boolean isKnown(String key) {
        return states.containsKey(key) || isMonitorable(key);
    }

    /** Returns true if any node, online or offline, can monitor the target. */
    public boolean isMonitorable(String key) {
        return allProbers().stream().anyMatch(prober -> prober.services().contains(key));
    }

    /** Returns the state that operators want a resource to be in. */
    public DesiredServiceState desiredState(String key) {
        return Optional.ofNullable(desiredStates.get(key))
                .flatMap(StoredRecord::record)
                .orElse(DesiredServiceState.DEFAULT);
    }

    /** Returns a write that replaces the desired state of a resource unless it has changed since this snapshot. */
    public KvWrite desiredStateWrite(String key, DesiredServiceState desired) {
        return ServiceRecords.DESIRED_STATES.writeAt(desiredRevision(key), key, desired);
    }

    /**
     * Returns the record with the service's current role. A role that an action has assigned overrides the role in the
     * settings.
     */
    ServiceRecord withCurrentRole(String key, ServiceRecord record) {
        return desiredState(key).role().map(record::withRole).orElse(record);
    }

    /** Returns a snapshot of the actions, nodes and service states, on which decisions about actions are based. */
    public ActionsSnapshot actionsSnapshot(ClusterStatus status, Instant now) {
        SortedMap<Long, Action> readable = new TreeMap<>();
        actions.forEach((id, read) -> read.record().ifPresent(action -> readable.put(id, action)));
        Map<String, ServiceRecord> known = new HashMap<>();
        states.forEach((key, read) -> read.record().ifPresent(record -> known.put(key, withCurrentRole(key, record))));
        return new ActionsSnapshot(
                readable,
                availableProbers(status),
                allProbers(),
                known,
                key -> desiredState(key).maintenanceAt(now).isPresent(),
                key -> desiredState(key).stopped(),
                status.nodes(),
                now);
    }
}
