package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.health.ClusterHealth;
import io.arewealive.core.consensus.health.DescribedNode;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.presence.DescriptionExchange;
import io.arewealive.event.EventType;
import io.arewealive.health.HealthState;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Adds health, release and tags to the rows of the status, and records their changes as local events. Called from the
 * node's loop only.
 */
final class HealthStatus {
    private final MachineContext context;
    private final DescriptionExchange exchange;
    private ClusterHealth health = new ClusterHealth(List.of());

    /** The values that the latest event about each online node has reported. */
    private Map<NodeId, Reported> reported = Map.of();

    private record Reported(HealthState health, List<String> failingChecks, Optional<String> release) {
        static Reported of(NodeInfo info) {
            return new Reported(info.health(), info.failingChecks(), info.release());
        }
    }

    HealthStatus(MachineContext context, DescriptionExchange exchange) {
        this.context = context;
        this.exchange = exchange;
    }

    /** Evaluates the descriptions, and returns the rows with the results. */
    List<NodeStatus> update(List<NodeStatus> rows) {
        if (context.descriptions().isEmpty()) {
            return rows;
        }
        List<DescribedNode> nodes = exchange.describe(rows);
        boolean hasChanged = !nodes.equals(health.nodes());
        if (hasChanged) {
            health = new ClusterHealth(nodes);
        }
        List<NodeStatus> completed = IntStream.range(0, rows.size())
                .mapToObj(i -> rows.get(i).with(health.infos().get(i)))
                .toList();
        if (hasChanged) {
            recordChanges(completed);
        }
        return completed;
    }

    /** Returns the result of the latest {@link #update}. */
    ClusterHealth latest() {
        return health;
    }

    /**
     * Publishes an event for each change. In a large cluster, only the monitored nodes are covered, because a shared
     * outage would otherwise make every node store an event for every other node.
     */
    private void recordChanges(List<NodeStatus> rows) {
        Map<NodeId, Reported> next = new HashMap<>();
        for (NodeStatus row : rows) {
            Reported now = Reported.of(row.info());
            boolean isCovered =
                    row.id().equals(context.self()) || context.liveness().isMonitored(row.id());
            Reported before = reported.getOrDefault(row.id(), Reported.of(NodeInfo.UNKNOWN));
            // A node that stops or is lost has its own event, so its health becoming unknown needs none.
            boolean isNews = now.health() == HealthState.UNKNOWN
                    ? now.release().isPresent() && !now.release().equals(before.release())
                    : !now.equals(before);
            if (isCovered && isNews && row.state() == NodeState.ONLINE) {
                publish(row, now);
            }
            next.put(row.id(), now);
        }
        reported = next;
    }

    private void publish(NodeStatus row, Reported now) {
        String failing = String.join(", ", now.failingChecks());
        Map<String, String> details = new TreeMap<>();
        details.put("node", row.id().toString());
        details.put("health", now.health().word());
        details.put("failingChecks", failing);
        details.put("release", now.release().orElse(""));
        String message = now.health() == HealthState.UNKNOWN
                ? row.name() + " runs release " + now.release().orElse("")
                : "the health of " + row.name() + " is " + now.health().word()
                        + (failing.isEmpty() ? "" : ": " + failing);
        // Use an existing event type, because the previous release must be able to read the SQL store.
        context.localEvents().add(EventType.DEGRADED, Severity.INFO, row.name(), message, details);
    }
}
