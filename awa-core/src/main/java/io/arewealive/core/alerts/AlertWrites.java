package io.arewealive.core.alerts;

import static io.arewealive.core.alerts.AlertRecords.EVENT_POSITIONS;
import static io.arewealive.core.alerts.AlertRecords.NODES;
import static io.arewealive.core.alerts.AlertRecords.POSITIONS;

import io.arewealive.core.alerts.rules.AlertEvents;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.Changes;
import io.arewealive.core.alerts.rules.EventCorrelator;
import io.arewealive.core.alerts.rules.ObservedProblems;
import io.arewealive.core.alerts.rules.Position;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the alert writes that one node makes on behalf of the whole cluster: raised and cleared alerts with their
 * events, and deletions of records that are no longer needed. Not thread-safe.
 */
final class AlertWrites {

    /**
     * The time when each delivery position became unused, by record key. A position is unused if no node has the
     * position's receiver. Unused positions are deleted only after a delay, so that they survive a deployment that
     * stops all instances first.
     */
    private Map<String, Long> unusedSinceNanos = new HashMap<>();

    Change next(
            RecordSnapshot records, ClusterStatus status, EventCorrelator earlier, Changes due, ObservedProblems now) {
        AlertLog log = AlertRecords.log(records);
        Changes changes = due.limitedTo(Command.MAX_EVENTS);
        AlertLog changed = log.with(changes, now.time());
        Map<String, Change> ofPackages = new PackageAlarms(records, status, now).of(changed.open());
        List<ClusterEventDraft> events = changed.after(log.last()).stream()
                .map(each -> Optional.ofNullable(ofPackages.get(each.id()))
                        .map(change ->
                                AlertEvents.specific(each, change.events().get(0)))
                        .orElseGet(() -> AlertEvents.of(each, earlier, status.jobs())))
                .toList();
        // Delete delivered alerts only in a write that also raises or clears an alert, so that the deletion needs no
        // write of its own.
        AlertLog next = changed.pruned(changes.isEmpty() ? 0 : delivered(records), now.time());
        List<KvWrite> writes = new ArrayList<>(next.equals(log) ? List.of() : AlertRecords.writes(records, log, next));
        ofPackages.values().forEach(change -> writes.addAll(change.writes()));
        deleteUnusedPositions(records, status, now.nanos(), writes);
        Set<String> nodes =
                status.nodes().stream().map(node -> node.id().toString()).collect(Collectors.toSet());
        records.all(NODES).forEach((id, stored) -> {
            if (!nodes.contains(id)) {
                writes.add(NODES.deleteAt(stored.revision(), id));
            }
        });
        return new Change(writes, events);
    }

    private static long delivered(RecordSnapshot records) {
        return records.all(POSITIONS).values().stream()
                .mapToLong(stored -> stored.record().map(Position::number).orElse(0L))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void deleteUnusedPositions(RecordSnapshot records, ClusterStatus status, long nanos, List<KvWrite> writes) {
        Set<String> used = status.nodes().stream()
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).receivers().stream())
                .collect(Collectors.toSet());
        Map<String, Long> next = new HashMap<>();
        for (RecordType<Position> type : List.of(POSITIONS, EVENT_POSITIONS)) {
            records.all(type).forEach((name, stored) -> {
                if (!used.contains(name)) {
                    long sinceNanos = unusedSinceNanos.getOrDefault(type.key(name), nanos);
                    next.put(type.key(name), sinceNanos);
                    if (nanos - sinceNanos > AlertLog.BACKLOG.toNanos()) {
                        writes.add(type.deleteAt(stored.revision(), name));
                    }
                }
            });
        }
        unusedSinceNanos = next;
    }
}
