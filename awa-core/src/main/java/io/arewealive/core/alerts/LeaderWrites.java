package io.arewealive.core.alerts;

import static io.arewealive.core.alerts.AlertRecords.ALERTS;
import static io.arewealive.core.alerts.AlertRecords.HEAD;
import static io.arewealive.core.alerts.AlertRecords.NODES;
import static io.arewealive.core.alerts.AlertRecords.POSITIONS;

import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.Changes;
import io.arewealive.core.alerts.rules.Observation;
import io.arewealive.core.alerts.rules.Position;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the Raft leader writes: the transitions of alerts, and the deletion of records that are no longer needed. Not thread-safe. */
final class LeaderWrites {

    /** Since when no node has had each receiver. Its position survives a deployment that stops all instances first. */
    private Map<String, Long> unusedSinceNanos = new HashMap<>();

    List<KvWrite> next(RecordSnapshot records, ClusterStatus status, AlertLog log, Changes changes, Observation now) {
        List<String> unused = unusedReceivers(records, status, now.nanos());
        if (unused.size() == records.all(POSITIONS).size()) {
            return Stream.of(ALERTS, NODES, HEAD, POSITIONS)
                    .flatMap(type -> AlertRecords.deletions(records, type))
                    .toList();
        }
        List<KvWrite> writes = new ArrayList<>();
        // Delivered alerts are deleted with the next transitions, which saves a write.
        AlertLog next = log.with(changes, now.time()).pruned(changes.isEmpty() ? 0 : delivered(records), now.time());
        if (!next.equals(log)) {
            writes.addAll(AlertRecords.writes(records, log, next));
        }
        unused.forEach(name -> writes.add(POSITIONS.deleteAt(records.revision(POSITIONS, name), name)));
        Set<String> nodes =
                status.nodes().stream().map(node -> node.id().toString()).collect(Collectors.toSet());
        records.all(NODES).forEach((id, stored) -> {
            if (!nodes.contains(id)) {
                writes.add(NODES.deleteAt(stored.revision(), id));
            }
        });
        return writes;
    }

    private static long delivered(RecordSnapshot records) {
        return records.all(POSITIONS).values().stream()
                .mapToLong(stored -> stored.record().map(Position::number).orElse(0L))
                .min()
                .orElse(0);
    }

    private List<String> unusedReceivers(RecordSnapshot records, ClusterStatus status, long nanos) {
        Set<String> used = status.nodes().stream()
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).receivers().stream())
                .collect(Collectors.toSet());
        Map<String, Long> next = new HashMap<>();
        List<String> expired = new ArrayList<>();
        for (String name : records.all(POSITIONS).keySet()) {
            if (!used.contains(name)) {
                long sinceNanos = unusedSinceNanos.getOrDefault(name, nanos);
                next.put(name, sinceNanos);
                if (nanos - sinceNanos > AlertLog.BACKLOG.toNanos()) {
                    expired.add(name);
                }
            }
        }
        unusedSinceNanos = next;
        return expired;
    }
}
