package io.arewealive.core.consensus.machine.formation;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.Message.SubmitResult;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes members that were restarted with another database, so that they can neither take over this cluster nor
 * work in it.
 *
 * <p>There are three signs that a member has registered in its discovery table: it reports its registration to its
 * peers, it campaigns, or it begins an epoch. After any of these signs, this node reads its own table again. If the
 * member's row is still missing, the member uses another table.
 *
 * <p>A restarted member that has not registered anywhere is accepted, because it may just be unable to reach the
 * database. However, this node takes no log entries from that member. Called from the node's loop only.
 */
final class RestartedInstances {

    private static final int MAX_SENDERS = 4_096;

    /** One process of a node. */
    private record Start(NodeId node, long incarnation) {}

    private final MachineContext context;
    private final DiscoveryView view;

    /** The processes whose rows this node has seen. They stay accepted if a restore reverts those rows. */
    private final Set<Start> registered = BoundedMap.set(MAX_SENDERS);

    /**
     * The nodes that can be checked, because their latest row has an incarnation. The rows of earlier versions have
     * none.
     */
    private final Set<NodeId> checkable = BoundedMap.set(MAX_SENDERS);

    /** The unregistered processes from which this node has received a message. */
    private final Set<Start> heard = BoundedMap.set(MAX_SENDERS);

    /** When each unregistered process first tried to lead, or reported that it has registered. */
    private final Map<Start, Long> claimNanos = new BoundedMap<>(MAX_SENDERS);

    private long readNanos;

    RestartedInstances(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
        this.readNanos = context.nanos();
    }

    /** Handles a successful read whose request was sent at this time. */
    void tableRead(long sentNanos) {
        readNanos = sentNanos;
        view.instances().forEach(entry -> {
            if (entry.incarnation() == 0) {
                checkable.remove(entry.node());
            } else {
                checkable.add(entry.node());
                registered.add(new Start(entry.node(), entry.incarnation()));
            }
        });
    }

    /**
     * Returns true if a message must be ignored.
     *
     * @param isStrict whether to ignore all messages of an unregistered member. If false, such a member may still
     *     follow the leader
     */
    boolean rejects(Input.Received in, boolean isStrict) {
        var sender = new Start(in.from(), in.incarnation());
        if (registered.contains(sender) || !checkable.contains(in.from())) {
            return false;
        }
        if (CopiedInstances.hasNoDatabase(in.message().withoutEpoch())) {
            checkable.remove(in.from());
            registered.add(sender);
            return false;
        }
        if (heard.add(sender)) {
            // Read the table early, so that the sender's row is known before the next election.
            context.discovery().readSoon();
        }
        Long claimed = claimNanos.get(sender);
        if (claimed != null && readNanos - claimed > 0) {
            return true;
        }
        if (!view.isCurrent()) {
            // Accept the message unchecked while the table cannot be read. The message may announce a new epoch, and a
            // voter must give up its old epoch even if it cannot reach the database.
            return false;
        }
        Message message = in.message().withoutEpoch();
        boolean triesToLead = triesToLead(in.message());
        if (claimed == null && (triesToLead || reportsRegistration(message))) {
            claimNanos.put(sender, context.nanos());
            context.discovery().readSoon();
        }
        if (message instanceof Message.Submit submit
                && (claimed != null || view.rowOf(in.from()).isEmpty())) {
            requestRetry(in.from(), submit);
            return true;
        }
        return isStrict || triesToLead || servesLog(message);
    }

    /**
     * Tells the sender to retry its command, so that the sender does not have to wait for a timeout. The retry can
     * succeed if both nodes use the same discovery table, because this node then finds the sender's row with the next
     * read of the table.
     */
    private void requestRetry(NodeId sender, Message.Submit submit) {
        try {
            CommandId id = Envelope.decode(submit.command()).id();
            context.send(sender, new Message.SubmitReply(id, new SubmitResult.NotAppended()));
        } catch (WireException e) {
            // Ignore the unreadable command here. It is logged when the sender repeats it after registering.
        }
    }

    private static boolean reportsRegistration(Message message) {
        return (message instanceof Message.Heartbeat beat && beat.facts().isRegistered())
                || (message instanceof Message.PingReply reply && reply.facts().isRegistered());
    }

    private static boolean servesLog(Message message) {
        return message instanceof Message.Raft raft
                && (raft.message() instanceof RaftMessage.PullReply
                        || raft.message() instanceof RaftMessage.SnapshotChunk);
    }

    private boolean triesToLead(Message message) {
        Epoch epoch = message.epoch();
        if (epoch.isAfter(context.epoch())) {
            return !view.cluster().map(ClusterEntry::epoch).equals(Optional.of(epoch));
        }
        return message.withoutEpoch() instanceof Message.Raft raft
                && (raft.message() instanceof RaftMessage.PreVote
                        || raft.message() instanceof RaftMessage.Vote
                        || raft.message() instanceof RaftMessage.Append);
    }
}
