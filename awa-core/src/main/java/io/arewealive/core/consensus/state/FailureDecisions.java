package io.arewealive.core.consensus.state;

import io.arewealive.command.Refusal;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.state.ClusterState.CommandContext;
import io.arewealive.core.consensus.state.NodeConditions.Subject;
import io.arewealive.event.EventType;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds the leader's decisions on which nodes have failed, together with the resulting alerts, the maintenance windows,
 * and the time when the nodes were last monitored. Part of the replicated state: deterministic, without a clock. Called
 * from the loop only.
 */
public final class FailureDecisions {

    /** Shorter periods without a leader are not reported as gaps in monitoring. */
    private static final long MIN_GAP_MILLIS = 5_000;

    private NodeConditions alarms = new NodeConditions();
    private Maintenances maintenances = new Maintenances();
    private long lastMonitoredMillis;

    public NodeConditions alarms() {
        return alarms;
    }

    public Maintenances maintenances() {
        return maintenances;
    }

    /** Removes all data about a node that was deleted from the node table. */
    void forget(NodeId node) {
        forgetCondition(node);
        maintenances.forget(node);
    }

    void forgetCondition(NodeId node) {
        alarms.forget(node);
    }

    Optional<CommandResult> apply(CommandContext context, Command.FailureDecision decision) {
        return publishAlerts(
                context, decision.node(), subject -> alarms.apply(subject, decision, context.timeMillis()));
    }

    /** Handles the confirmation that a node has been lost for the notification delay. */
    Optional<CommandResult> alert(CommandContext context, NodeId node) {
        return publishAlerts(context, node, alarms::alert);
    }

    /** Handles the confirmation that a node no longer flaps. */
    Optional<CommandResult> steady(CommandContext context, NodeId node) {
        return publishAlerts(context, node, subject -> alarms.steady(subject, context.timeMillis()));
    }

    private Optional<CommandResult> publishAlerts(
            CommandContext context, NodeId id, Function<Subject, List<NodeConditions.Alert>> action) {
        context.table()
                .find(id)
                .map(node -> subject(node, context))
                .ifPresent(subject -> action.apply(subject)
                        .forEach(draft -> context.addEvent(
                                EventType.NODE_STATUS,
                                draft.severity(),
                                subject.name(),
                                draft.message(),
                                draft.details())));
        return Optional.empty();
    }

    private Subject subject(Node node, CommandContext context) {
        return new Subject(
                node.id(),
                node.name(),
                node.lifetime() == Lifetime.PERMANENT ? Severity.CRITICAL : Severity.WARNING,
                maintenances.isInMaintenance(node.id(), context.timeMillis()),
                context::isSupportedByAll);
    }

    /**
     * Records that the nodes are monitored at this time, and reports a preceding gap.
     *
     * @param unmonitoredMillis duration of the preceding period without monitoring; -1 if unknown
     */
    Optional<CommandResult> recordMonitoring(CommandContext context, long unmonitoredMillis) {
        long now = context.timeMillis();
        long before =
                unmonitoredMillis < 0 ? lastMonitoredMillis : Math.max(lastMonitoredMillis, now - unmonitoredMillis);
        boolean gap = lastMonitoredMillis > 0 && now - before >= MIN_GAP_MILLIS;
        lastMonitoredMillis = now;
        if (gap) {
            alarms.monitoringResumed(now);
            String from = Instant.ofEpochMilli(before).toString();
            String to = Instant.ofEpochMilli(now).toString();
            context.addEvent(
                    EventType.QUORUM,
                    Severity.INFO,
                    "cluster",
                    "the states of the nodes from " + from + " to " + to
                            + " are unknown, because the cluster was without a leader",
                    Map.of("from", from, "to", to));
        }
        return Optional.empty();
    }

    Optional<CommandResult> beginMaintenance(CommandContext context, Command.BeginMaintenance wanted) {
        Optional<CommandResult> refused = refuseUnknownNode(context, wanted.node());
        if (refused.isPresent()) {
            return refused;
        }
        maintenances.begin(wanted.node(), context.timeMillis(), wanted.forMillis(), context.author(), wanted.reason());
        if (wanted.node().isPresent() && context.isSupportedByAll(ReplayVersions.INDEPENDENT_MAINTENANCE)) {
            maintenances.makeIndependent(wanted.node().get());
        }
        String until =
                Instant.ofEpochMilli(context.timeMillis() + wanted.forMillis()).toString();
        String why = wanted.reason().isEmpty() ? "" : ": " + wanted.reason();
        addEvent(
                context,
                wanted.node(),
                "in maintenance until " + until + ", by " + context.author() + why,
                Map.of("on", "true", "until", until, "author", context.author(), "reason", wanted.reason()));
        return Optional.empty();
    }

    Optional<CommandResult> endMaintenance(CommandContext context, Optional<NodeId> node) {
        Optional<CommandResult> refused = refuseUnknownNode(context, node);
        if (refused.isPresent()) {
            return refused;
        }
        if (node.isPresent()
                && !maintenances.isIndependent(node.get())
                && maintenances.ofCluster(context.timeMillis()).isPresent()) {
            return Optional.of(CommandResult.refused(
                    Refusal.INVALID,
                    context.table().version(),
                    context.nameOf(node.get()) + " is in maintenance with the whole cluster; end that with --all"));
        }
        if (maintenances.end(node, context.timeMillis())) {
            maintenanceEnded(context, node);
            addEvent(
                    context,
                    node,
                    "not in maintenance any more, by " + context.author(),
                    Map.of("on", "false", "author", context.author()));
        }
        return Optional.empty();
    }

    /** Removes the expired maintenance windows and publishes an event for each. */
    Optional<CommandResult> expireMaintenance(CommandContext context) {
        for (Optional<NodeId> node : maintenances.expire(context.timeMillis())) {
            maintenanceEnded(context, node);
            addEvent(context, node, "not in maintenance any more: its time is over", Map.of("on", "false"));
        }
        return Optional.empty();
    }

    private void maintenanceEnded(CommandContext context, Optional<NodeId> node) {
        node.ifPresentOrElse(
                alarms::maintenanceEnded,
                () -> context.table().view().nodes().forEach(each -> alarms.maintenanceEnded(each.id())));
    }

    private static Optional<CommandResult> refuseUnknownNode(CommandContext context, Optional<NodeId> node) {
        return node.filter(id -> context.table().find(id).isEmpty())
                .map(id -> CommandResult.refused(
                        Refusal.NO_SUCH_NODE, context.table().version(), "no row has the id " + id));
    }

    private static void addEvent(
            CommandContext context, Optional<NodeId> node, String what, Map<String, String> details) {
        String subject = node.map(context::nameOf).orElse("cluster");
        Map<String, String> all = new HashMap<>(details);
        node.ifPresent(id -> all.put("node", id.toString()));
        context.addEvent(
                EventType.MAINTENANCE,
                Severity.INFO,
                subject,
                (node.isPresent() ? subject : "the whole cluster") + " is " + what,
                all);
    }

    void write(WireWriter out) {
        out.i64(lastMonitoredMillis);
        alarms.write(out);
        maintenances.write(out);
    }

    static FailureDecisions read(WireReader in) {
        var decisions = new FailureDecisions();
        decisions.lastMonitoredMillis = in.i64();
        decisions.alarms = NodeConditions.read(in);
        decisions.maintenances = Maintenances.read(in);
        return decisions;
    }
}
