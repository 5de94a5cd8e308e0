package io.arewealive.core.consensus.machine.context;

import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Role;
import java.util.Optional;

/** The roles of nodes in the replicated log, as observed by this node. */
public final class Roles {

    private Roles() {}

    public static Role of(MachineContext context, NodeId id) {
        boolean votes = context.raft().membership().isVoter(id);
        if (votes && leader(context).filter(id::equals).isPresent()) {
            return Role.LEADER;
        }
        if (votes) {
            return isWitness(context, id) ? Role.WITNESS : Role.VOTER;
        }
        boolean takesPart = id.equals(context.self())
                ? context.member().inCluster()
                : context.peers().factsOf(id).isPresent() || context.liveness().isOnline(id);
        return takesPart ? Role.OBSERVER : Role.NONE;
    }

    /** Returns the Raft leader to show. An observer remembers a leader that has gone until it hears of the next one. */
    public static Optional<NodeId> leader(MachineContext context) {
        return context.raft().leader().filter(id -> context.raft().quorum() || context.isOnline(id));
    }

    /** Returns whether a node keeps its vote while it is stopped, because it is expected to return. */
    public static boolean keepsVote(MachineContext context, NodeId id) {
        return context.state()
                .table()
                .find(id)
                .filter(node ->
                        node.lifetime() == Lifetime.PERMANENT && node.votes().mayVote())
                .isPresent();
    }

    /** Returns whether the node is a witness: it may vote, but runs no work. */
    public static boolean isWitness(MachineContext context, NodeId id) {
        return id.equals(context.self())
                ? context.setup().self().witness()
                : context.state().table().find(id).filter(Node::witness).isPresent();
    }
}
