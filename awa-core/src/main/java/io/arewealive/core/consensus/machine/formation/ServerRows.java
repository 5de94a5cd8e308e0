package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import java.util.List;
import java.util.Optional;

/**
 * Lists permanent nodes without a database in the discovery table, while a majority of the nodes decides. Such servers
 * may then have the only copy of the data. Their rows make an empty instance wait for them instead of forming an empty
 * cluster, and tell it their addresses. Called from the node's loop only.
 */
final class ServerRows {
    private final MachineContext context;
    private final DiscoveryView view;

    ServerRows(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
    }

    /** Returns the entries that this node must write for such servers. */
    List<InstanceEntry> missing() {
        if (!context.raft().membership().has(QuorumRule.MAJORITY)
                || !context.raft().quorum()) {
            return List.of();
        }
        return context.state().table().view().nodes().stream()
                .filter(this::isServer)
                .map(node -> InstanceEntry.ofServer(node, context.epoch()))
                .filter(this::isMissing)
                .toList();
    }

    private boolean isServer(Node node) {
        return node.lifetime() == Lifetime.PERMANENT
                && node.votes().mayVote()
                && context.liveness().isOnline(node.id())
                && context.peers()
                        .factsOf(node.id())
                        .filter(facts -> facts.platform().quorum().isEmpty())
                        .isPresent();
    }

    /** A row that its node still renews is kept, because the node may just have restarted with a database. */
    private boolean isMissing(InstanceEntry wanted) {
        Optional<InstanceEntry> stored = view.instances()
                .filter(entry -> entry.node().equals(wanted.node()))
                .findAny();
        return stored.isEmpty()
                || (!stored.get().equals(wanted) && (stored.get().isOfServer() || !view.isRenewed(wanted.node())));
    }

    /** Returns true if a server's row is no longer needed, because the database has all data again. */
    boolean isObsolete(InstanceEntry entry) {
        return entry.isOfServer()
                && context.raft().isSettled()
                && context.raft().membership().usesDatabase();
    }
}
