package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports in advance which node's loss would stop the cluster, and how to prevent that. This is only information, not a
 * warning, because a cluster that runs as designed has no problem. Called from the node's loop only.
 */
final class RedundancyReport {

    private final MachineContext context;

    RedundancyReport(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns a hint about missing redundancy; empty if the cluster survives the loss of any single node. {@code
     * TwoNodeQuorum} reports problems of the tie-breaker.
     */
    Optional<Problem> hint() {
        Membership membership = context.raft().membership();
        if (membership.usesDatabase()) {
            return withDatabase(membership);
        }
        Set<NodeId> voters = membership.voters();
        List<NodeId> needed = Stream.concat(neededOf(voters), neededOf(membership.outgoing()))
                .distinct()
                .toList();
        if (needed.isEmpty()) {
            return voters.size() == 2 || membership.outgoing().size() == 2 ? forPair(membership) : Optional.empty();
        }
        if (membership.isJoint()) {
            return duringChange(needed);
        }
        return voters.size() == 1 ? forSingleVoter(needed.get(0)) : forBareMajority(voters, needed);
    }

    /**
     * Returns why the database is not in the quorum, although this node is configured to include it.
     */
    Optional<Problem> databaseProblem() {
        if (context.raft().membership().usesDatabase()) {
            return Optional.empty();
        }
        return QuorumChoice.objector(context)
                .filter(node -> context.peers().factsOf(node).isPresent())
                .map(
                        node -> new Problem(
                                ProblemCode.DATABASE_EXCLUDED,
                                Severity.INFO,
                                context.nameOf(node),
                                "it keeps the database out of the quorum: it has awa.discovery.quorum=instances, or it has no database and runs an application, packages, hooks, services or an earlier version",
                                "complete the update; to let the database decide although that node then has no quorum without the application, set awa.node.votes=never on that node"));
    }

    private Optional<Problem> withDatabase(Membership membership) {
        List<NodeId> working =
                membership.allVoters().filter(id -> works(context, id)).toList();
        if (membership.isJoint()) {
            return duringChange(working);
        }
        return working.size() == 1
                ? hint(
                        names(working, "") + " is the only voter: work pauses while it or the database is offline",
                        "start a second instance")
                : Optional.empty();
    }

    /** Returns the voters without which the others cannot decide. */
    private Stream<NodeId> neededOf(Set<NodeId> voters) {
        List<NodeId> working = voters.stream()
                .filter(id -> voters.size() == 1 || works(context, id))
                .toList();
        int quorum = voters.size() == 2 ? 1 : voters.size() / 2 + 1;
        return working.size() > quorum ? Stream.empty() : working.stream();
    }

    /**
     * Returns true if a node is online and can write its log. In a large cluster it must also be online in the log,
     * because this node's view of a distant node may be outdated.
     */
    static boolean works(MachineContext context, NodeId id) {
        return context.isOnline(id)
                && context.peers().canWrite(id)
                && (!context.topology().isLargeCluster() || context.isOnlineInLog(id));
    }

    private Optional<Problem> duringChange(List<NodeId> needed) {
        return hint(
                "losing " + names(needed, " or ") + " would block writes until the voter change is complete",
                "wait a moment");
    }

    private Optional<Problem> forPair(Membership membership) {
        if (membership.isJoint()) {
            return duringChange(
                    List.copyOf(membership.voters().size() == 2 ? membership.voters() : membership.outgoing()));
        }
        return membership.voters().stream()
                .filter(id ->
                        !id.equals(context.self()) && !context.tieBreakerOf(id).isReached())
                .map(context::nameOf)
                .findFirst()
                .flatMap(name -> hint(
                        "losing either node would block writes: " + name
                                + " cannot use the tie-breaker (awa.tie-breaker)",
                        "see " + context.name(Remedies.status()) + " on " + name + " for the reason"));
    }

    private Optional<Problem> forSingleVoter(NodeId voter) {
        List<Node> rows = context.state().table().view().nodes();
        List<Node> others = rows.stream()
                .filter(node -> !node.id().equals(voter) && context.isOnline(node.id()))
                .toList();
        long couldVote = others.stream().filter(node -> node.votes().mayVote()).count();
        if (couldVote >= 2 && context.tuning().votersMax() > 1) {
            // The other nodes become voters as soon as they have caught up, so the risk is temporary.
            return duringChange(List.of(voter));
        }
        String name = context.nameOf(voter);
        if (rows.size() <= 1) {
            String message = name + " is the only node: losing it would block writes, and no other node has the data";
            return context.setup().isOnLoopback()
                    ? hint(
                            message + "; it listens on loopback, where other hosts cannot reach it",
                            context.name(StartRemedies.addLocalNodes(address())))
                    : hint(message, context.name(StartRemedies.addNodes(address())));
        }
        String loss = "losing " + name + " would block writes until it is back";
        boolean pair = others.size() == 1 && rows.size() == 2;
        String message =
                pair ? loss + "; losing " + others.get(0).name() + " would leave a single copy of new data" : loss;
        return hint(message, remedy(couldVote));
    }

    private String remedy(long couldVote) {
        if (context.tuning().votersMax() <= 1) {
            return "let three nodes vote: " + context.name(Remedies.changeSetting("awa.voters.max", "3"));
        }
        return couldVote == 1
                ? (context.member().tieBreaker().isGiven()
                                ? "make sure that both nodes can reach the same awa.tie-breaker"
                                : "set awa.tie-breaker on both nodes to a shared database or directory")
                        + ", or add a witness on a third host: " + context.name(StartRemedies.witness(address()))
                : "add two more nodes that may vote (awa.node.votes=auto), or a node and a witness ("
                        + context.name(StartRemedies.witness(address())) + ")";
    }

    private Optional<Problem> forBareMajority(Set<NodeId> voters, List<NodeId> online) {
        List<NodeId> missing =
                voters.stream().filter(id -> !online.contains(id)).toList();
        String names = names(missing, " and ");
        String state = missing.stream().anyMatch(context::isOnline) ? "unavailable" : "offline";
        boolean areDisksFailing = missing.stream()
                .allMatch(id -> context.isOnline(id) && !context.peers().canWrite(id));
        return hint(
                "no redundancy: " + (missing.size() == 1 ? "voter " + names + " is " : "voters " + names + " are ")
                        + state + ", so losing " + names(online, " or ") + " would block writes",
                areDisksFailing
                        ? "free disk space on " + names + ", or repair the disk"
                        : "start " + names + " again; an up-to-date node replaces a voter that is offline"
                                + (voters.size() == 2 ? "" : " for a minute"));
    }

    private String names(List<NodeId> ids, String between) {
        return ids.stream().map(context::nameOf).sorted().collect(Collectors.joining(between));
    }

    private String address() {
        return context.state()
                .table()
                .find(context.self())
                .orElse(context.setup().self())
                .address();
    }

    private static Optional<Problem> hint(String message, String remedy) {
        return Optional.of(new Problem(ProblemCode.NO_REDUNDANCY, Severity.INFO, "cluster", message, remedy));
    }
}
