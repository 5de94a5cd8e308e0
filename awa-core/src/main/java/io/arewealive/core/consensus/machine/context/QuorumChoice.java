package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines whether the database should be a member of the quorum. It is a member unless a node that may vote objects.
 * A node without a database that does not object is an observer.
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
     * Returns a node that keeps the database out of the quorum. Returns empty if this node itself is not configured to
     * include the database.
     */
    public static Optional<NodeId> objector(MachineContext context) {
        if (own(context) == QuorumSetting.INSTANCES) {
            return Optional.empty();
        }
        return others(context).filter(id -> objects(context, id)).findFirst();
    }

    /**
     * Returns true if this node should give the Raft leadership to an instance with a database. A server without a
     * database cannot add the database to the quorum, and would otherwise keep it out for as long as it leads.
     */
    public static boolean yieldsToDatabase(MachineContext context) {
        return isBystander(context, context.self())
                && others(context).noneMatch(id -> objects(context, id))
                && others(context).anyMatch(id -> canLeadWithDatabase(context, id));
    }

    /** Returns true if a node has no database, and needs no quorum while the instances with a database are stopped. */
    public static boolean isBystander(MachineContext context, NodeId id) {
        if (id.equals(context.self())) {
            return context.setup().joinOptions().discovery().isEmpty()
                    && context.member().quorumNeed() == QuorumNeed.NONE;
        }
        return context.peers()
                .factsOf(id)
                .filter(facts -> facts.platform().quorum().isEmpty() && facts.quorumNeed() == QuorumNeed.NONE)
                .isPresent();
    }

    /** Returns true if another node has reached a database, and would add it to the quorum. */
    public static boolean canLeadWithDatabase(MachineContext context, NodeId id) {
        return wantsDatabase(context, id).orElse(false)
                && context.peers()
                        .factsOf(id)
                        .filter(facts -> facts.isRegistered() && facts.protocol() >= Protocol.DATABASE_COMMITS)
                        .isPresent();
    }

    /** Returns the other online nodes that may vote. */
    private static Stream<NodeId> others(MachineContext context) {
        return context.state().table().view().nodes().stream()
                .filter(node -> node.votes().mayVote())
                .map(Node::id)
                .filter(context.liveness()::isOnline);
    }

    /** A node whose setting is not known yet is assumed to agree with the quorum rule that is in effect. */
    private static boolean objects(MachineContext context, NodeId id) {
        boolean isMajority = !context.raft().membership().usesDatabase();
        NodeFacts facts = context.peers().factsOf(id).orElse(null);
        if (facts == null) {
            return isMajority;
        }
        if (facts.platform().quorum().isPresent()) {
            return facts.platform().quorum().get() == QuorumSetting.INSTANCES;
        }
        return switch (facts.quorumNeed()) {
            case OWN_WORK -> true;
            // The database joins when the last such instance has switched, and leaves when the last one switches back.
            case APPLICATION -> isMajority || isLastWithDatabaseLeaving(context);
            case NONE -> false;
        };
    }

    private static boolean isLastWithDatabaseLeaving(MachineContext context) {
        return context.member().isLeaving()
                && others(context).noneMatch(id -> wantsDatabase(context, id).orElse(true));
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
