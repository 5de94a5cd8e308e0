package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * Determines whether the database should be a member of the quorum. It is a member only if every node that may vote is
 * configured for that.
 */
public final class QuorumChoice {
    private QuorumChoice() {}

    /** Returns the quorum setting that this node is configured with. */
    public static QuorumSetting own(MachineContext context) {
        return context.setup()
                .joinOptions()
                .discovery()
                .map(DiscoverySetup::quorum)
                .orElse(QuorumSetting.INSTANCES);
    }

    /** Returns the quorum setting that this node uses to select the voters when it is the leader. */
    public static QuorumSetting agreed(MachineContext context) {
        return objector(context).isPresent() ? QuorumSetting.INSTANCES : own(context);
    }

    /**
     * Returns a node that prevents the database from joining the quorum. Such a node is online, may vote, and is not
     * configured to include the database. If a node's setting is not known yet, the node is assumed to agree with the
     * quorum rule that is currently in effect. Returns empty if this node itself is not configured to include the
     * database.
     */
    public static Optional<NodeId> objector(MachineContext context) {
        if (own(context) == QuorumSetting.INSTANCES) {
            return Optional.empty();
        }
        boolean isMajority = !context.raft().membership().usesDatabase();
        return context.state().table().view().nodes().stream()
                .filter(node -> node.votes().mayVote())
                .map(Node::id)
                .filter(id -> context.liveness().isOnline(id)
                        && wantsDatabase(context, id).map(wants -> !wants).orElse(isMajority))
                .findFirst();
    }

    /** Returns whether a node wants the database in the quorum; empty if that is not known. */
    public static Optional<Boolean> wantsDatabase(MachineContext context, NodeId id) {
        Optional<QuorumSetting> setting = id.equals(context.self())
                ? Optional.of(own(context))
                : context.peers()
                        .factsOf(id)
                        .map(facts -> facts.platform().quorum().orElse(QuorumSetting.INSTANCES));
        return setting.map(known -> known != QuorumSetting.INSTANCES);
    }
}
