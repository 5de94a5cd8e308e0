package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.rules.FleetView;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds obsolete records. A node's records are obsolete if the node is no longer in the node table. A target's records
 * are obsolete if no node has a definition of the target. Has no side effects.
 */
final class ObsoleteRecords {

    private ObsoleteRecords() {}

    /** Returns the changes that delete the obsolete records, by record key. */
    static Map<String, Change> of(FleetView view, RecordSnapshot all) {
        RegistrySnapshot records = view.records();
        Map<String, Change> deletions = new LinkedHashMap<>();
        Set<NodeId> nodes = view.status().nodes().stream().map(NodeStatus::id).collect(Collectors.toSet());
        Set<String> known = records.scheduledCheckKeys(view.status());
        records.probers().forEach((id, stored) -> {
            Optional<Prober> prober = stored.record().filter(each -> nodes.contains(each.node()));
            if (prober.isPresent()) {
                prober.get().services().stream()
                        .filter(key -> Level.of(key) != Level.CHECKS && !isDeleted(key, prober.get(), all))
                        .forEach(known::add);
            } else {
                deletions.put(
                        ServiceRecords.PROBERS.key(id),
                        new Change(ServiceRecords.PROBERS.deleteAt(stored.revision(), id)));
            }
        });
        records.states().forEach((key, stored) -> {
            if (!known.contains(key) && !isNeededAsMaster(key, known, view)) {
                deletions.put(
                        key,
                        new Change(
                                List.of(ServiceRecords.STATES.deleteAt(stored.revision(), key)),
                                stored.record().flatMap(record -> ServiceEvents.removed(key, record)).stream()
                                        .toList()));
            }
        });
        records.desiredStates().forEach((key, stored) -> {
            if (!known.contains(key) && !outlastsNodes(key, view) && !awaitsRename(key, records)) {
                deletions.put(
                        ServiceRecords.DESIRED_STATES.key(key),
                        new Change(ServiceRecords.DESIRED_STATES.deleteAt(stored.revision(), key)));
            }
        });
        records.restarts().forEach((key, stored) -> {
            if (!known.contains(key)) {
                deletions.put(
                        ServiceRecords.RESTARTS.key(key),
                        new Change(ServiceRecords.RESTARTS.deleteAt(stored.revision(), key)));
            }
        });
        return deletions;
    }

    /**
     * Returns true if a node knows a service only from a stored definition that has been deleted. A node that is offline
     * still lists such a service.
     */
    private static boolean isDeleted(String key, Prober prober, RecordSnapshot all) {
        return prober.stored().contains(key)
                && all.isComplete()
                && all.revision(ServiceRecords.DEFINITIONS, Level.nameIn(key)) == 0;
    }

    /**
     * Returns true if the key belongs to a check on a renamed node that has not yet migrated its check records to the
     * new name. Such a node can be recognized by its {@link Prober} record, which keeps the old name until the node has
     * made the writes that {@link RenamedChecks} computes.
     */
    private static boolean awaitsRename(String key, RegistrySnapshot records) {
        return LocalCheck.isLocalCheck(key)
                && records.allProbers().stream()
                        .anyMatch(prober ->
                                prober.name().equals(LocalCheck.of(key).node())
                                        && prober.services().contains(key));
    }

    /**
     * Returns true if a service's desired state must be kept although no node has a definition of the service. The
     * service may reappear when a replacement server joins. If the desired state had been deleted, the service would
     * then revert to the role in its settings, or be restarted although an operator has stopped it.
     */
    private static boolean outlastsNodes(String key, FleetView view) {
        DesiredServiceState desired = view.records().desiredState(key);
        return Level.of(key) == Level.SERVICES
                && (desired.role().isPresent()
                        || desired.stopped()
                        || desired.maintenanceAt(view.now()).isPresent());
    }

    /**
     * Returns true if the state record of a master service must be kept although no node has a definition of the
     * service. The master keeps running while the AWA server that defined it is being replaced. During that time, the
     * record prevents other services from being promoted.
     *
     * <p>The record is always kept if an action has assigned the master role. If the role comes only from the settings,
     * two conditions must hold: another service could be promoted, and the settings do not name another master.
     */
    private static boolean isNeededAsMaster(String key, Set<String> known, FleetView view) {
        RegistrySnapshot records = view.records();
        MasterRules rules = view.actions().masterRules();
        if (!rules.isMaster(key)) {
            return false;
        }
        boolean isSwitchable = records.state(key)
                        .filter(record -> record.ties().isSwitchable())
                        .isPresent()
                || view.canPromoteAnother(key);
        boolean isSuperseded =
                rules.group(key).stream().anyMatch(other -> known.contains(other) && rules.isMaster(other));
        return records.desiredState(key).role().isPresent() || (isSwitchable && !isSuperseded);
    }
}
