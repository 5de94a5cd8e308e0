package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reports hooks that are not running on any node. This happens if a candidate for a leadership has a hook, but the
 * current leader has no hook with that name. Every node reports these problems.
 */
public final class IdleHooks {

    private IdleHooks() {}

    /** Returns the problems; none without a quorum, because the records may be outdated. */
    public static List<Problem> of(RecordSnapshot records, ClusterStatus status) {
        List<Problem> problems = new ArrayList<>();
        if (status.quorum()) {
            LeadershipStates.of(records)
                    .leaderships()
                    .forEach((name, state) -> problems.addAll(of(name, state, status)));
        }
        return problems;
    }

    static List<Problem> of(String leadership, LeadershipState state, ClusterStatus status) {
        if (state.candidates().stream().allMatch(each -> each.hooks().isEmpty())) {
            return List.of();
        }
        // Report nothing if the leader has withdrawn its candidacy. Such a leader is about to hand the leadership over.
        Optional<Candidate> leader = state.held()
                .flatMap(held -> state.candidates().stream()
                        .filter(each -> each.node().equals(held.holder().node()))
                        .findAny());
        if (leader.isEmpty() || findOnline(leader.get().node(), status).isEmpty()) {
            return List.of();
        }
        Map<String, String> nodeByHook = new TreeMap<>();
        for (Candidate each : state.candidates()) {
            if (findOnline(each.node(), status).isPresent()) {
                each.hooks().forEach(hook -> nodeByHook.putIfAbsent(hook, each.name()));
            }
        }
        leader.get().hooks().forEach(nodeByHook::remove);
        return nodeByHook.entrySet().stream()
                .map(hook -> idle(
                        hook.getKey(), hook.getValue(), leadership, leader.get().name()))
                .toList();
    }

    private static Optional<NodeStatus> findOnline(NodeId id, ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.id().equals(id) && node.state() == NodeState.ONLINE)
                .findAny();
    }

    private static Problem idle(String hook, String node, String leadership, String leader) {
        return new Problem(
                ProblemCode.HOOK_NOT_RUNNING,
                Severity.WARNING,
                "driver " + hook,
                "it is not running on any node: it follows " + leadership + ", whose leader " + leader
                        + " does not have it; " + node + " has it",
                "give it its own leadership with awa.hooks." + hook
                        + ".leadership, or configure it under this name on all candidates of " + leadership);
    }
}
