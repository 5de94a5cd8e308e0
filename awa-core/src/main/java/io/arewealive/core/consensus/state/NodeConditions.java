package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Records the leader's failure decisions on the nodes, and determines which of them cause alerts. A decision takes
 * effect immediately; events are published as follows:
 *
 * <ol>
 *   <li>The loss of a node causes an alert once the leader confirms that it has lasted for the notification delay
 *       ({@link #alert}).
 *   <li>A node that returns before then was stalled or briefly down. This causes one event, but no alert.
 *   <li>A graceful leave and a return never cause an alert.
 *   <li>A node that starts to flap causes one alert. Further changes are published without alerts until the node is
 *       stable. If the node is offline at that time, its loss causes an alert.
 *   <li>Maintenance suppresses alerts. When the maintenance ends, nodes that are still offline cause their alerts.
 * </ol>
 *
 * <p>Part of the replicated state: deterministic, without a clock. Called from the loop only.
 */
public final class NodeConditions {

    private final Map<NodeId, AlertState> nodes = new TreeMap<>();
    private final FalseAlarms falseAlarms = new FalseAlarms();
    private long changeCount;

    /** Returns whether a node with this state and reason is offline, but its process may be running. */
    public static boolean isUnreachable(NodeState state, String reason) {
        return state == NodeState.OFFLINE && OfflineReason.of(reason) != OfflineReason.PROCESS_ENDED;
    }

    /**
     * The state of a node according to the leader's latest failure decision.
     *
     * @param reason the reason for the decision; may be empty
     * @param sinceMillis when the decision was made. For an online node, this is no earlier than the end of the latest
     *     gap in monitoring
     * @param awaySinceMillis when the node was last online, if it is not online now
     * @param isReported whether the state has been published; false while a loss waits for the notification delay, and
     *     again after maintenance
     */
    public record NodeCondition(
            NodeState state, String reason, long sinceMillis, long awaySinceMillis, boolean isReported) {

        /** Returns whether the node is offline, but its process may be running. */
        public boolean isUnreachable() {
            return NodeConditions.isUnreachable(state, reason);
        }

        NodeCondition since(long millis) {
            return new NodeCondition(state, reason, millis, awaySinceMillis, isReported);
        }

        NodeCondition asReported() {
            return new NodeCondition(state, reason, sinceMillis, awaySinceMillis, true);
        }
    }

    /** A cluster event to publish. */
    record Alert(Severity severity, String message, Map<String, String> details) {}

    /** The alert state of a node. */
    private record AlertState(NodeCondition standing, Flapping flapping) {}

    /**
     * The node that a change affects.
     *
     * @param lossSeverity the severity of the event that reports the node's loss
     * @param inMaintenance whether the node is in maintenance
     * @param isSupported tests whether all nodes support a version of the {@link Protocol}
     */
    record Subject(NodeId id, String name, Severity lossSeverity, boolean inMaintenance, IntPredicate isSupported) {}

    public Optional<NodeCondition> condition(NodeId id) {
        return Optional.ofNullable(nodes.get(id)).map(AlertState::standing);
    }

    /** Returns a number that increases with each decision that changes a state. It is not replicated. */
    public long changeCount() {
        return changeCount;
    }

    /**
     * Returns when the latest false alarm in a series ended (see {@link FalseAlarms}), or empty if this node's copy of
     * the state has seen no such series.
     */
    public OptionalLong latestFalseAlarmMillis() {
        return falseAlarms.latestMillis();
    }

    public boolean isFlapping(NodeId id) {
        return flapping(id).flapping();
    }

    /** Returns true if the node is marked as flapping but has become stable by the given time. */
    public boolean isSteady(NodeId id, long timeMillis) {
        return flapping(id).isSteady(timeMillis);
    }

    private Flapping flapping(NodeId id) {
        return Optional.ofNullable(nodes.get(id)).map(AlertState::flapping).orElse(Flapping.NONE);
    }

    void forget(NodeId id) {
        nodes.remove(id);
    }

    /** Records that monitoring has resumed after a gap: online nodes are known to be online only since this time. */
    void monitoringResumed(long timeMillis) {
        nodes.replaceAll((id, node) -> node.standing().state() == NodeState.ONLINE
                ? new AlertState(node.standing().since(timeMillis), node.flapping())
                : node);
    }

    /** Applies a failure decision of the leader and returns the events to publish. */
    List<Alert> apply(Subject subject, Command.FailureDecision decision, long timeMillis) {
        Optional<NodeCondition> before = condition(subject.id());
        NodeState from = before.map(NodeCondition::state).orElse(NodeState.UNKNOWN);
        NodeState to = decision.state();
        if (from == to) {
            return List.of();
        }
        changeCount++;
        before.filter(lost -> lost.isUnreachable() && to == NodeState.ONLINE)
                .ifPresent(lost -> falseAlarms.returned(subject.id(), lost.awaySinceMillis(), timeMillis));
        boolean wasFlapping = isFlapping(subject.id());
        Flapping flapping =
                before.map(last -> flappingAfter(subject, last, to, timeMillis)).orElse(Flapping.NONE);
        boolean held = to == NodeState.OFFLINE && !flapping.flapping() && !subject.inMaintenance();
        long away = before.filter(b -> b.state() != NodeState.ONLINE)
                .map(NodeCondition::awaySinceMillis)
                .orElse(timeMillis);
        var condition = new NodeCondition(to, decision.reason(), timeMillis, away, !held);
        nodes.put(subject.id(), new AlertState(condition, flapping));
        if (flapping.flapping() && !wasFlapping) {
            return List.of(flappingAlert(subject, from, condition));
        }
        if (held) {
            return List.of();
        }
        return List.of(
                to == NodeState.ONLINE
                        ? returnAlert(subject, before, condition)
                        : stateAlert(subject, from, condition, Severity.INFO));
    }

    private Flapping flappingAfter(Subject subject, NodeCondition before, NodeState to, long timeMillis) {
        Flapping flapping = flapping(subject.id());
        NodeState from = before.state();
        boolean counts = from != NodeState.UNKNOWN && (from == NodeState.ONLINE || to == NodeState.ONLINE);
        boolean isRestart = from == NodeState.LEFT || to == NodeState.LEFT;
        if (!counts
                || subject.inMaintenance()
                || (isRestart && subject.isSupported().test(ReplayVersions.STEADY_RESTARTS))) {
            return flapping;
        }
        return before.isUnreachable()
                        && !before.isReported()
                        && subject.isSupported().test(ReplayVersions.STALL_BURSTS)
                ? flapping.withEndOfStall(before.sinceMillis(), timeMillis)
                : flapping.withChange(timeMillis);
    }

    private Alert flappingAlert(Subject subject, NodeState from, NodeCondition condition) {
        String often = Flapping.START_THRESHOLD + " changes within " + Flapping.WINDOW.toMinutes() + " minutes";
        return new Alert(
                Severity.WARNING,
                subject.name() + " is flapping: " + often + ", now "
                        + condition.state().word() + reasonSuffix(condition)
                        + "; further changes are not reported until it is stable",
                details(subject, from, condition, "flapping", "true"));
    }

    private Alert returnAlert(Subject subject, Optional<NodeCondition> before, NodeCondition now) {
        Optional<NodeCondition> lost = before.filter(b -> b.state() != NodeState.UNKNOWN);
        NodeState from = before.map(NodeCondition::state).orElse(NodeState.UNKNOWN);
        String message = lost.map(b -> {
                    String time = seconds(now.sinceMillis() - b.awaySinceMillis());
                    return b.isReported()
                            ? subject.name() + " is online again, after " + time
                            : subject.name() + " " + describeAbsence(b) + " for " + time + reasonSuffix(b);
                })
                .orElse(subject.name() + " is online");
        Optional<NodeCondition> stall = lost.filter(b -> !b.isReported());
        Map<String, String> details =
                new HashMap<>(details(subject, from, now, "stalled", Boolean.toString(stall.isPresent())));
        stall.ifPresent(b -> details.put("reason", b.reason()));
        return new Alert(Severity.INFO, message, details);
    }

    private static String describeAbsence(NodeCondition lost) {
        return OfflineReason.of(lost.reason()) == OfflineReason.PROCESS_ENDED ? "was gone" : "stalled";
    }

    private static Alert stateAlert(Subject subject, NodeState from, NodeCondition condition, Severity severity) {
        return new Alert(
                severity,
                condition.state() == NodeState.LEFT
                        ? subject.name() + " has left gracefully"
                        : subject.name() + " is " + condition.state().word() + since(condition)
                                + reasonSuffix(condition),
                details(subject, from, condition, "flapping", "false"));
    }

    /** Handles the leader's confirmation that a node has been lost for the notification delay. */
    List<Alert> alert(Subject subject) {
        Optional<NodeCondition> lost =
                condition(subject.id()).filter(s -> s.state() == NodeState.OFFLINE && !s.isReported());
        if (lost.isEmpty() || isFlapping(subject.id()) || subject.inMaintenance()) {
            return List.of();
        }
        return List.of(reportLoss(subject, lost.get()));
    }

    /** Handles the leader's confirmation that a node no longer flaps. */
    List<Alert> steady(Subject subject, long timeMillis) {
        if (!isSteady(subject.id(), timeMillis)) {
            return List.of();
        }
        NodeCondition condition = condition(subject.id()).orElseThrow();
        boolean isAlert = condition.state() == NodeState.OFFLINE && !subject.inMaintenance();
        nodes.put(subject.id(), new AlertState(condition, Flapping.NONE));
        if (isAlert) {
            return List.of(reportLoss(subject, condition));
        }
        return List.of(new Alert(
                Severity.INFO,
                subject.name() + " is stable again: " + condition.state().word(),
                details(subject, condition.state(), condition, "flapping", "false")));
    }

    /** Records that a maintenance window has ended, so that a loss during it can still cause an alert. */
    void maintenanceEnded(NodeId id) {
        condition(id)
                .filter(s -> s.state() == NodeState.OFFLINE)
                .ifPresent(s -> nodes.put(
                        id,
                        new AlertState(
                                new NodeCondition(s.state(), s.reason(), s.sinceMillis(), s.awaySinceMillis(), false),
                                flapping(id))));
    }

    private Alert reportLoss(Subject subject, NodeCondition lost) {
        nodes.put(subject.id(), new AlertState(lost.asReported(), flapping(subject.id())));
        return stateAlert(subject, NodeState.ONLINE, lost, subject.lossSeverity());
    }

    private static Map<String, String> details(
            Subject subject, NodeState from, NodeCondition to, String more, String value) {
        return Map.of(
                "node",
                subject.id().toString(),
                "from",
                from.word(),
                "to",
                to.state().word(),
                "reason",
                to.reason(),
                "since",
                Instant.ofEpochMilli(to.sinceMillis()).toString(),
                "away",
                Instant.ofEpochMilli(to.awaySinceMillis()).toString(),
                more,
                value);
    }

    private static String since(NodeCondition condition) {
        return condition.state() == NodeState.OFFLINE ? " since " + Instant.ofEpochMilli(condition.sinceMillis()) : "";
    }

    private static String reasonSuffix(NodeCondition condition) {
        return condition.reason().isEmpty() ? "" : ": " + condition.reason();
    }

    private static String seconds(long millis) {
        return millis / 1000 + "." + millis % 1000 / 100 + " s";
    }

    void write(WireWriter out) {
        out.list(nodes.entrySet(), (w, e) -> {
            NodeCondition s = e.getValue().standing();
            w.uuid(e.getKey().value())
                    .text(s.state().word())
                    .text(s.reason())
                    .i64(s.sinceMillis())
                    .i64(s.awaySinceMillis())
                    .bool(s.isReported())
                    .bool(e.getValue().flapping().flapping())
                    .list(e.getValue().flapping().changes(), WireWriter::i64);
        });
    }

    static NodeConditions read(WireReader in) {
        var alarms = new NodeConditions();
        in.list(
                        NodeTableState.MAX_NODES,
                        r -> Map.entry(
                                new NodeId(r.uuid()),
                                new AlertState(
                                        new NodeCondition(
                                                Command.readState(r),
                                                r.text(Command.MAX_REASON),
                                                r.i64(),
                                                r.i64(),
                                                r.bool()),
                                        new Flapping(r.bool(), r.list(Flapping.START_THRESHOLD, WireReader::i64)))))
                .forEach(e -> alarms.nodes.put(e.getKey(), e.getValue()));
        return alarms;
    }
}
