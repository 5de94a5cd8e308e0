package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes instances that use a copy of the database, so that their messages can be ignored. They have the keys, the
 * id and the addresses of this cluster, and may have continued its log. The only difference is that their rows are in
 * another discovery table. Called from the node's loop only.
 */
final class CopiedInstances {
    private static final int MAX_SENDERS = 4_096;

    private final MachineContext context;
    private final DiscoveryView view;
    private final RestartedInstances restarted;

    /** The senders that need no row in the discovery table, because they have no database or run an earlier version. */
    private final Set<NodeId> exempt = BoundedMap.set(MAX_SENDERS);

    /** The nodes whose rows this node has seen. They stay accepted if a restore removes those rows. */
    private final Set<NodeId> registered = BoundedMap.set(MAX_SENDERS);

    /** When this node first heard from each sender that has no row in the discovery table. */
    private final Map<NodeId, Long> heardNanos = new BoundedMap<>(MAX_SENDERS);

    private long readNanos;

    CopiedInstances(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
        this.restarted = new RestartedInstances(context, view);
        this.readNanos = context.nanos();
    }

    /** Handles a successful read of the discovery table whose request was sent at the given time. */
    void tableRead(long sentNanos) {
        readNanos = sentNanos;
        restarted.tableRead(sentNanos);
        view.instances().map(InstanceEntry::node).forEach(registered::add);
        heardNanos.keySet().removeAll(registered);
    }

    /**
     * Returns true if a message must be ignored. If the message is a join request, this method also tells the sender
     * why it is rejected.
     *
     * @param isStrict whether to ignore every member that has not registered in the discovery table since its restart
     */
    boolean rejects(Input.Received in, boolean isStrict) {
        if (!context.raft().membership().usesDatabase() && !view.hasLog()) {
            return false;
        }
        return registered.contains(in.from())
                ? restarted.rejects(in, isStrict)
                : rejectsUnregistered(in.from(), in.message().withoutEpoch());
    }

    private boolean rejectsUnregistered(NodeId from, Message message) {
        if (heardNanos.putIfAbsent(from, context.nanos()) == null) {
            context.discovery().readSoon();
        }
        boolean isMissing = readNanos - heardNanos.getOrDefault(from, readNanos) >= 0;
        if (context.peers()
                .factsOf(from)
                .flatMap(facts -> facts.platform().quorum())
                .isPresent()) {
            // The sender reports that it has a database, so it needs a row in the discovery table. Revoke any exemption
            // that the sender got when it was admitted. If its row is missing, ignore its messages. The sender then
            // loses its vote like any silent node.
            exempt.remove(from);
            return isMissing && view.isCurrent();
        }
        if (hasNoDatabase(message)) {
            exempt.add(from);
        }
        if (isKnown(from)) {
            return false;
        }
        if (!(message instanceof Message.Join) || !context.member().inCluster()) {
            return true;
        }
        if (!view.isCurrent() && !isMissing) {
            // Give no reason while this node cannot read the table. The sender repeats its request.
            return true;
        }
        context.send(
                from,
                new Message.JoinReply(
                        context.state().clusterId(),
                        Message.JoinResult.LATER,
                        "the cluster does not find this node in its database; if this node uses a copy of that database, stop it, and empty its data directory and the table awa_discovery in the copy"));
        return true;
    }

    private boolean isKnown(NodeId node) {
        return context.state().table().find(node).isPresent()
                || context.raft().membership().isVoter(node)
                || exempt.contains(node);
    }

    static boolean hasNoDatabase(Message message) {
        return (message instanceof Message.Join join && !join.needsRow())
                || (message instanceof Message.Heartbeat beat
                        && beat.facts().platform().quorum().isEmpty());
    }
}
