package io.arewealive.core.fleet.operation;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Requests actions on services and instances, and changes what the cluster monitors. The methods throw a {@link
 * RejectedException} if the operation is not possible.
 *
 * @param context the node that executes the operations
 */
public record ServiceOperations(OperationContext context) {

    /**
     * Requests an action on each selected service, together with any preparatory actions. A service is skipped if no
     * node can run the action on it. The request is rejected if all services would be skipped.
     *
     * @return the queued actions
     */
    public List<Action> act(ActionType type, TargetSelection selection, ActionOptions options) {
        return request(selection, options, (selected, sequences) -> {
            List<String> unable = unable(Level.SERVICES, type, names(selected), sequences);
            requireAble(Level.SERVICES, type, unable, selected.size());
            // Check the master rules only to fail early. They are enforced when the action starts.
            if (type == ActionType.PROMOTE) {
                MasterRules rules = sequences.actions().masterRules();
                names(selected).stream()
                        .filter(name -> !unable.contains(name))
                        .forEach(name -> ActionOperations.rejectIf(rules.promoteRefusal(Level.SERVICES.key(name))));
            }
            return selected.stream()
                    .filter(service -> !unable.contains(service.name()))
                    .flatMap(service -> sequences.of(type, service).stream())
                    .toList();
        });
    }

    /** Restarts the selected services one after the other, the master last. Returns the queued actions. */
    public List<Action> rollingRestart(TargetSelection selection, ActionOptions options) {
        return request(selection, options, (selected, sequences) -> {
            List<String> unable = unable(Level.SERVICES, ActionType.RESTART, names(selected), sequences);
            if (!unable.isEmpty()) {
                requireAble(Level.SERVICES, ActionType.RESTART, unable, unable.size());
            }
            return sequences.rollingRestart(selected);
        });
    }

    /**
     * Replaces a master with one of its slaves. Returns the queued actions.
     *
     * @param selection the new master, or a cluster whose first suitable slave becomes the master
     */
    public List<Action> switchMaster(TargetSelection selection, ActionOptions options) {
        return request(selection, options, this::switchMaster);
    }

    private List<ActionRequest> switchMaster(List<ServiceStatus> selected, ActionSequences sequences) {
        List<String> masters =
                names(selected.stream().filter(ActionSequences::isMaster).toList());
        if (masters.size() > 1) {
            throw new RejectedException(
                    String.join(", ", masters) + " are masters; specify the slave that should replace one of them");
        }
        ServiceStatus slave = sequences
                .successorAmong(selected.stream().filter(service -> !ActionSequences.isMaster(service)))
                .orElseThrow(() -> new RejectedException("none of "
                        + selected.stream().map(ServiceStatus::name).collect(Collectors.joining(", "))
                        + " is a running slave that can be promoted; name a slave, start it, and check awa.services."
                        + selected.get(0).name() + ".promote in the settings of a node"));
        ActionOperations.rejectIf(sequences.actions().masterRules().switchRefusal(Level.SERVICES.key(slave.name())));
        ServiceStatus master = context.status().get().sections().of(Section.SERVICES).stream()
                .filter(ActionSequences::isMaster)
                .filter(service ->
                        service.kind().equals(slave.kind()) && service.cluster().equals(slave.cluster()))
                .findFirst()
                .orElseThrow(() -> new RejectedException(
                        "there is no master for " + slave.name() + " to replace; to make it the master: ",
                        Remedies.promote(slave.name())));
        return sequences.switchMaster(master, slave);
    }

    /** Determines the actions for the selected services. */
    private interface Plan {
        List<ActionRequest> actions(List<ServiceStatus> selected, ActionSequences sequences);
    }

    private List<Action> request(TargetSelection selection, ActionOptions options, Plan plan) {
        ClusterStatus status = context.status().get();
        List<ServiceStatus> selected = status.sections().of(Section.SERVICES).stream()
                .filter(selection::matches)
                .toList();
        if (selected.isEmpty()) {
            throw new RejectedException(wording -> "no service matches " + selection.text() + "; "
                    + wording.name(Remedies.listServices()) + " shows all");
        }
        return add(plan.actions(selected, sequences(status)), options);
    }

    private static List<String> names(List<ServiceStatus> services) {
        return services.stream().map(ServiceStatus::name).toList();
    }

    /** Requests the start or stop of each selected instance, with the same rules as {@link #act}. */
    public List<Action> actOnInstances(ActionType type, TargetSelection selection, ActionOptions options) {
        ClusterStatus status = context.status().get();
        List<String> selected = status.sections().of(Section.INSTANCES).stream()
                .filter(selection::matches)
                .map(InstanceStatus::name)
                .toList();
        if (selected.isEmpty()) {
            throw new RejectedException(wording -> "no instance matches " + selection.text() + "; "
                    + wording.name(Remedies.listMachines()) + " shows all");
        }
        List<String> unable = unable(Level.INSTANCES, type, selected, sequences(status));
        requireAble(Level.INSTANCES, type, unable, selected.size());
        return add(
                selected.stream()
                        .filter(name -> !unable.contains(name))
                        .map(name -> new ActionRequest(new ActionOrder(Level.INSTANCES, type, name), false))
                        .toList(),
                options);
    }

    private List<Action> add(List<ActionRequest> requests, ActionOptions options) {
        return new ActionOperations(context)
                .add(requests.stream()
                        .map(request -> request.withOptions(options))
                        .toList());
    }

    private ActionSequences sequences(ClusterStatus status) {
        return new ActionSequences(
                context.registry(), context.actions(), status.sections().of(Section.INSTANCES));
    }

    private static List<String> unable(Level level, ActionType type, List<String> names, ActionSequences sequences) {
        return names.stream().filter(name -> !sequences.can(level, type, name)).toList();
    }

    /** Rejects a request if no target supports the action. */
    private void requireAble(Level level, ActionType type, List<String> unable, int all) {
        if (unable.size() == all) {
            Optional<String> packageName = context.registry().packageOf(level.key(unable.get(0)));
            if (packageName.isPresent() && (type.expectsRunning() || type.expectsStopped())) {
                throw new RejectedException(unable.get(0) + " is run by the package " + packageName.get()
                        + "; start, stop or move that package instead");
            }
            throw new RejectedException("no node can " + type.word() + " " + String.join(", ", unable) + "; set awa."
                    + level.word() + "." + unable.get(0) + "." + type.word()
                    + " in the settings of a node, and restart that node");
        }
    }

    /**
     * Adds or replaces a service that is defined in the store instead of in a node's settings.
     *
     * @param settings the service's settings, keyed by the last segment of the setting name
     */
    public void define(String name, Map<String, String> settings) {
        try {
            ServiceSettings.forAllNodes(name, settings).probe(ServiceSettings.probeProviders());
        } catch (IllegalArgumentException e) {
            throw new RejectedException(String.valueOf(e.getMessage()));
        }
        Map<String, String> stored = new TreeMap<>(settings);
        context.require(records -> new Change(
                new KvWrite.Set(ServiceRecords.DEFINITIONS.key(name), ServiceRecords.DEFINITIONS.write(stored), 0)));
    }

    /**
     * Deletes a service that is defined in the store instead of in a node's settings. Also deletes its stored role and
     * maintenance window.
     */
    public void delete(String name) {
        String key = Level.SERVICES.key(name);
        context.require(records -> {
            RegistrySnapshot registry = RegistrySnapshot.of(records);
            long revision = records.revision(ServiceRecords.DEFINITIONS, name);
            List<KvWrite> writes = new ArrayList<>();
            List<ClusterEventDraft> events = new ArrayList<>();
            if (revision != 0) {
                writes.add(ServiceRecords.DEFINITIONS.deleteAt(revision, name));
            }
            boolean isMaster = registry.actionsSnapshot(
                            context.status().get(), context.clock().get())
                    .masterRules()
                    .isMaster(key);
            // Delete the state record here only for a master. The monitoring loop deletes the state record of any other
            // service once no node has a definition of the service, but may keep a master's record.
            if (isMaster && (revision != 0 || !registry.isMonitorable(key))) {
                writes.add(ServiceRecords.STATES.deleteAt(registry.stateRevision(key), key));
                registry.state(key)
                        .flatMap(record -> ServiceEvents.removed(key, record))
                        .ifPresent(events::add);
            }
            // Keep the desired state if any node has commands for the service. Commands can be configured only in a
            // node's settings. A service with commands is therefore also defined in those settings, and still exists
            // after its stored definition is deleted.
            boolean hasCommands = registry.allProbers().stream()
                    .anyMatch(prober ->
                            !prober.actions().getOrDefault(key, List.of()).isEmpty());
            boolean isGone = !registry.isMonitorable(key) || (revision != 0 && !hasCommands);
            if (isGone && registry.desiredRevision(key) != 0) {
                writes.add(ServiceRecords.DESIRED_STATES.deleteAt(registry.desiredRevision(key), key));
            }
            if (writes.isEmpty()) {
                throw new RejectedException("no service " + name
                        + " is in the store; if the service is defined in the settings of a node, remove it there");
            }
            return new Change(writes, events);
        });
    }

    /**
     * Returns the change that puts a resource into maintenance, or takes it out of maintenance if {@code window} is
     * empty.
     *
     * @param key the key of a service, an instance or a check
     */
    public static Function<RecordSnapshot, Change> maintenance(String key, Optional<ResourceMaintenance> window) {
        return records -> new Change(ServiceRecords.DESIRED_STATES.writeAt(
                records.revision(ServiceRecords.DESIRED_STATES, key),
                key,
                RegistrySnapshot.of(records).desiredState(key).withMaintenance(window)));
    }
}
