package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the leader's failure decisions in a large cluster, where most nodes show these decisions instead of their own
 * observations. Called from the node's loop only.
 *
 * <p>The leader monitors a node itself as soon as a report about that node differs from the log. The first matching
 * rule then decides:
 *
 * <ol>
 *   <li>The node is online if it answers the leader.
 *   <li>The node is offline if two nodes observe it as offline; the leader may be one of them. A single bad link is
 *       therefore never enough.
 *   <li>The node is online if another node keeps hearing from it.
 * </ol>
 *
 * <p>An observation that differs from the log expires unless it is repeated. An observation that agrees with the log is
 * not repeated, and stays until its observer contradicts it. A decision thus keeps the observations that support it,
 * and does not flip back and forth while the observers disagree.
 */
public final class FailureConfirmation {
    private static final int REQUIRED_OBSERVERS = 2;
    private static final long EXPIRY_NANOS = LeaderReports.REPEAT_NANOS * 5 / 2;

    private final MachineContext context;
    private final ReturnedObservers returnedObservers;

    /** The observations by observed node and observer. */
    private final Map<NodeId, Map<NodeId, Received>> observations = new TreeMap<>();

    /**
     * An observation that the leader has received.
     *
     * @param sinceNanos when the observer began to report the node as online, or as not online
     */
    private record Received(NodeState state, String reason, long sinceNanos, long lastNanos) {
        boolean isOnline() {
            return state == NodeState.ONLINE;
        }
    }

    public FailureConfirmation(MachineContext context) {
        this.context = context;
        this.returnedObservers = new ReturnedObservers(context);
    }

    /**
     * Replaces the observations that one observer has reported. Returns true if the report contains or withdraws any
     * observation.
     *
     * <p>If the observer has {@linkplain ReturnedObservers just returned}, its reports of lost nodes are normally
     * disregarded, because they may date from its own outage. However, such a report is accepted if the observer has
     * first reported the node as suspect, which shows that the loss is new.
     */
    boolean reported(NodeId observer, List<Observation> reported) {
        Map<NodeId, Received> withdrawn = new HashMap<>();
        observations.forEach((node, byObserver) -> Optional.ofNullable(byObserver.get(observer))
                .filter(each -> differsFromLog(node, each))
                .ifPresent(each -> withdrawn.put(node, each)));
        withdrawn.keySet().forEach(node -> observationsOf(node).remove(observer));
        long now = context.nanos();
        for (Observation each : reported) {
            Received before = withdrawn.get(each.node());
            boolean followsSuspicion = before != null && !before.isOnline();
            if (context.liveness().peer(each.node()).isPresent()
                    && (followsSuspicion || !returnedObservers.mayBeFromOutage(observer, each))) {
                long since = before != null && before.isOnline() == (each.state() == NodeState.ONLINE)
                        ? before.sinceNanos()
                        : now;
                observations
                        .computeIfAbsent(each.node(), first -> new TreeMap<>())
                        .put(observer, new Received(each.state(), each.reason(), since, now));
            }
        }
        return !reported.isEmpty() || !withdrawn.isEmpty();
    }

    /** Removes outdated observations. Call on every node, because it may become the leader. */
    void update() {
        returnedObservers.update();
        observations.keySet().retainAll(context.isLeader() ? context.liveness().nodes() : Set.of());
        observations.forEach((node, byObserver) ->
                byObserver.entrySet().removeIf(each -> isOutdated(node, each.getKey(), each.getValue())));
        observations.values().removeIf(Map::isEmpty);
    }

    /**
     * Returns the nodes that the leader has to monitor itself: nodes for which a report differs from the log, new
     * nodes, and nodes that have left. A node that has left is monitored because it becomes offline if it does not
     * return. The set is empty unless this node is the leader.
     */
    Set<NodeId> nodesToExamine() {
        if (!context.isLeader()) {
            return Set.of();
        }
        Set<NodeId> nodes = new HashSet<>();
        observations.forEach((node, byObserver) -> {
            if (byObserver.values().stream().anyMatch(each -> differsFromLog(node, each))) {
                nodes.add(node);
            }
        });
        for (NodeId node : context.liveness().nodes()) {
            if (context.state()
                    .nodeCondition(node)
                    .filter(condition -> condition.state() != NodeState.LEFT)
                    .isEmpty()) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    private boolean isOutdated(NodeId node, NodeId observer, Received observation) {
        return differsFromLog(node, observation)
                ? context.nanos() - observation.lastNanos() > EXPIRY_NANOS
                : observation.isOnline() || !context.isOnline(observer);
    }

    private boolean differsFromLog(NodeId node, Received observation) {
        return context.differsFromLog(node, observation.state());
    }

    /**
     * Returns the failure decision for another node; empty if the evidence is not sufficient.
     *
     * @param own the decision that the leader would make from its own observation alone
     */
    public Optional<Command.FailureDecision> decide(Peer peer, Optional<Command.FailureDecision> own) {
        if (!context.liveness().isMonitored(peer.id())) {
            return Optional.empty();
        }
        Collection<Received> reports = observationsOf(peer.id()).values();
        if (answersLeader(peer, reports)
                || peer.state() == NodeState.LEFT
                || OfflineReason.of(peer.reason()) == OfflineReason.DID_NOT_RETURN) {
            return own;
        }
        List<Command.FailureDecision> losses = new ArrayList<>();
        own.filter(decision -> decision.state() == NodeState.OFFLINE).ifPresent(losses::add);
        for (Received report : reports) {
            var decision = new Command.FailureDecision(peer.id(), report.state(), report.reason());
            if (report.state() == NodeState.LEFT && context.isOnlineInLog(peer.id())) {
                return Optional.of(decision);
            } else if (report.state() == NodeState.OFFLINE && hadTimeToAnswer(report)) {
                losses.add(decision);
            }
        }
        if (losses.size() < REQUIRED_OBSERVERS && reports.stream().anyMatch(this::keepsHearing)) {
            return Optional.of(new Command.FailureDecision(peer.id(), NodeState.ONLINE, ""));
        }
        boolean wasNeverOnline = context.state().nodeCondition(peer.id()).isEmpty();
        return losses.size() >= REQUIRED_OBSERVERS || wasNeverOnline
                ? losses.stream()
                        .max(Comparator.comparing(
                                loss -> OfflineReason.of(loss.reason()) == OfflineReason.PROCESS_ENDED))
                : Optional.empty();
    }

    /** Returns true if the leader hears from a node, and has heard from it after other nodes first missed it. */
    private boolean answersLeader(Peer peer, Collection<Received> reports) {
        List<Received> missing =
                reports.stream().filter(each -> !each.isOnline()).toList();
        return peer.state() == NodeState.ONLINE
                && !peer.isClosed()
                && peer.wasHeardAfter(context.nanos() - detectionNanos())
                && (missing.isEmpty() || missing.stream().anyMatch(each -> peer.wasHeardAfter(each.sinceNanos())));
    }

    /**
     * Returns true if a node that is reported as lost has had time to answer the leader. The leader waits because the
     * report may date from a partition that has since healed.
     */
    private boolean hadTimeToAnswer(Received report) {
        return OfflineReason.of(report.reason()) == OfflineReason.PROCESS_ENDED
                || context.nanos() - report.sinceNanos()
                        >= context.tuning().liveness().confirm().toNanos() / 2
                                + context.liveness().backoffNanos();
    }

    /**
     * Returns true if the observer has kept reporting the node as online for at least as long as it would need to
     * detect a failure.
     */
    private boolean keepsHearing(Received report) {
        return report.isOnline() && report.lastNanos() - report.sinceNanos() >= detectionNanos();
    }

    private long detectionNanos() {
        return context.tuning().liveness().detection().toNanos();
    }

    private Map<NodeId, Received> observationsOf(NodeId node) {
        return observations.getOrDefault(node, Map.of());
    }
}
