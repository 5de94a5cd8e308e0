package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.HeartbeatTimer;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sends this node's heartbeats to dead man's switches, which are external monitors that alert when heartbeats stop. Not
 * thread-safe.
 */
final class Heartbeats {
    private final ControllerContext context;
    private final Transmissions transmissions;
    private final Map<AlertReceiver, HeartbeatTimer> timers = new LinkedHashMap<>();

    Heartbeats(ControllerContext context, Transmissions transmissions) {
        this.context = context;
        this.transmissions = transmissions;
    }

    /**
     * Sends a heartbeat if it is due and no other node is responsible for it.
     *
     * @param isCaughtUp whether this node has a quorum and current records
     * @param earlierSenders the online nodes that take precedence for this receiver
     */
    void step(AlertReceiver receiver, boolean isCaughtUp, List<NodeId> earlierSenders, ClusterStatus status) {
        long nanos = context.nanos().getAsLong();
        boolean isSender = isCaughtUp && earlierSenders.stream().allMatch(node -> mayNotSend(node, receiver, status));
        HeartbeatTimer timer = timers.computeIfAbsent(receiver, any -> new HeartbeatTimer(nanos));
        if (timer.begins(isSender, nanos)) {
            transmissions.send(receiver, new Notice.Heartbeat(), timer::completed);
        }
    }

    private boolean mayNotSend(NodeId node, AlertReceiver receiver, ClusterStatus status) {
        if (status.nodes().stream()
                .anyMatch(each -> each.id().equals(node) && HeartbeatTimer.mayFailSilently(each, status))) {
            return true;
        }
        AlertKey failed = AlertKey.of(Transmissions.problem(receiver, ""));
        return AlertRecords.ofNode(context.records().snapshot(), node).reports().stream()
                .anyMatch(report -> report.key().equals(failed));
    }

    Stream<Problem> problems() {
        return timers.entrySet().stream()
                .flatMap(each ->
                        each.getValue().failure().map(cause -> Transmissions.problem(each.getKey(), cause)).stream());
    }
}
