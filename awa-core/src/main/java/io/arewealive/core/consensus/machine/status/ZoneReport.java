package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Predicts the effect of the loss of each zone. Called from the node's loop only. */
record ZoneReport(MachineContext context) {

    List<ZoneStatus> zones() {
        Map<String, Set<NodeId>> zones = new TreeMap<>();
        for (Node node : context.state().table().view().nodes()) {
            context.zoneOf(node.id())
                    .ifPresent(zone -> zones.computeIfAbsent(zone, first -> new HashSet<>())
                            .add(node.id()));
        }
        return zones.entrySet().stream()
                .map(zone -> status(zone.getKey(), zone.getValue()))
                .toList();
    }

    private ZoneStatus status(String name, Set<NodeId> lost) {
        Predicate<NodeId> mayRemain = id -> !lost.contains(id) && RedundancyReport.works(context, id);
        Predicate<NodeId> remains = mayRemain.and(id -> context.zoneOf(id).isPresent());
        Membership membership = context.raft().membership();
        boolean isEssential = !canDecide(mayRemain);
        List<String> dependsOn = new ArrayList<>();
        if (!isEssential && !canDecide(remains)) {
            dependsOn.add("the nodes without a zone");
        }
        if (!isEssential && !membership.hasQuorum(mayRemain)) {
            dependsOn.add(membership.usesDatabase() ? "the database" : "the tie-breaker");
        }
        return new ZoneStatus(
                name, names(lost.stream()), names(lost.stream().filter(membership::isVoter)), isEssential, dependsOn);
    }

    /** Returns whether these nodes have a quorum, with the help of the database or the tie-breaker. */
    private boolean canDecide(Predicate<NodeId> nodes) {
        Membership membership = context.raft().membership();
        if (membership.isOpen()) {
            return context.state().table().view().nodes().stream()
                    .anyMatch(node -> node.votes().mayVote() && nodes.test(node.id()));
        }
        boolean isPair = membership.voters().size() == 2 && !membership.isJoint() && !membership.usesDatabase();
        return membership.hasQuorum(nodes.or(Membership.DATABASE::equals))
                || (isPair
                        && membership
                                .allVoters()
                                .anyMatch(id -> nodes.test(id)
                                        && context.tieBreakerOf(id).isReached()));
    }

    private List<String> names(Stream<NodeId> nodes) {
        return nodes.map(context::nameOf).sorted().toList();
    }

    /**
     * Returns a hint for each zone whose loss would block writes. Like the hints of {@link RedundancyReport}, these are
     * not warnings.
     */
    List<Problem> hints(List<ZoneStatus> zones) {
        String remedy = context.raft().membership().usesDatabase()
                ? "run an instance in another zone"
                : "run nodes that may vote in three zones; a witness is enough for the third";
        boolean lacksVoter =
                !context.raft().membership().allVoters().allMatch(id -> RedundancyReport.works(context, id));
        return zones.stream()
                .filter(ZoneStatus::essential)
                .map(zone -> new Problem(
                        ProblemCode.ZONE_ESSENTIAL,
                        Severity.INFO,
                        "zone " + zone.name(),
                        "losing this zone would block writes: too few voters are available outside it",
                        lacksVoter || zones.size() >= 3
                                ? "start the offline nodes, and let nodes in other zones vote"
                                : remedy))
                .toList();
    }
}
