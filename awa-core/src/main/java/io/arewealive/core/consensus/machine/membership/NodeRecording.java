package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.ring.FailureConfirmation;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records the state and protocol version of each node in the log, and deletes ephemeral nodes that are gone. Runs on
 * the Raft leader.
 */
final class NodeRecording {

    private static final long FIRST_HEARTBEAT_TIMEOUT_NANOS =
            Duration.ofSeconds(10).toNanos();
    private static final long EPHEMERAL_RETENTION_NANOS = Duration.ofMinutes(10).toNanos();

    /** The row of a drained node is deleted this long before its window expires, so that its exit counts as planned. */
    private static final long BEFORE_WINDOW_END_MILLIS = 2_000;

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final FailureConfirmation confirmation;
    private final VoterProgress progress;
    private final PendingByNode pendingCommands;
    private final Map<NodeId, Long> offlineSince = new HashMap<>();
    private final Map<NodeId, Long> silentSince = new HashMap<>();

    /**
     * The nodes that were listed in the log when this leader took that log over. A node is removed from this set once
     * this leader hears from it.
     */
    private final Set<NodeId> predecessors = new HashSet<>();

    private long leadingTerm = -1;

    NodeRecording(
            MachineContext context,
            CommandSubmissions submissions,
            FailureConfirmation confirmation,
            VoterProgress progress,
            PendingByNode pendingCommands) {
        this.context = context;
        this.submissions = submissions;
        this.confirmation = confirmation;
        this.progress = progress;
        this.pendingCommands = pendingCommands;
    }

    void resetForEpoch() {
        leadingTerm = -1;
        predecessors.clear();
    }

    /** Drops the timers of earlier terms and of deleted nodes. */
    void removeStaleTimers() {
        if (leadingTerm != context.raft().term()) {
            leadingTerm = context.raft().term();
            offlineSince.clear();
            silentSince.clear();
        }
        offlineSince.keySet().removeIf(id -> context.state().table().find(id).isEmpty());
        silentSince.keySet().removeIf(id -> context.state().table().find(id).isEmpty());
    }

    /**
     * While this leader is taking over the log in the database, remembers the nodes that are listed in that log. Call
     * in every step, because the takeover may be complete before the other {@linkplain LeaderDuties leader duties} are
     * due again.
     */
    void notePredecessors() {
        if (!context.isLeader()) {
            predecessors.clear();
        } else if (context.raft().membership().isOpen() && isTakingOver()) {
            context.state().table().view().nodes().forEach(node -> predecessors.add(node.id()));
        }
    }

    private boolean isTakingOver() {
        return !context.isInTable()
                || (!context.member().isCaughtUp() && context.discovery().hasLog());
    }

    /**
     * Submits the next command that is needed to bring the log's record of the given node up to date, if there is one.
     */
    void updateNode(Node node) {
        if (context.liveness().isOnline(node.id())) {
            predecessors.remove(node.id());
        }
        progress.recordStart(node.id());
        if (pendingCommands.contains(node.id())) {
            return;
        }
        Optional<NodeCondition> standing = context.state().nodeCondition(node.id());
        Optional<Command.FailureDecision> verdict = failureDecision(node)
                .filter(v -> !standing.map(NodeCondition::state).equals(Optional.of(v.state())));
        if (verdict.isPresent()) {
            pendingCommands.put(node.id(), submit(verdict.get()));
        } else if (node.lifetime() == Lifetime.EPHEMERAL
                && standing.filter(s -> isExpired(node.id(), s)).isPresent()) {
            pendingCommands.put(node.id(), submit(new Command.Edit(new TableEdit.Delete(node.id(), false))));
        } else if (context.versions().of(node.id()) != context.state().protocol(node.id())) {
            pendingCommands.put(
                    node.id(),
                    submit(new Command.SetProtocol(node.id(), context.versions().of(node.id()))));
        } else if (context.raft().membership().isVoter(node.id()) && !context.isOnline(node.id())) {
            progress.recordProgress(node.id());
        }
    }

    /**
     * Returns true if a node has left, is gone according to the discovery table, or has been offline for the retention
     * time. This leader's monotonic clock measures the time, because wall clocks jump and differ between hosts. An
     * offline node is kept while it is drained, because its window would be deleted with its row.
     */
    private boolean isExpired(NodeId node, NodeCondition standing) {
        if (standing.state() != NodeState.OFFLINE) {
            offlineSince.remove(node);
            return standing.state() == NodeState.LEFT;
        }
        long since = offlineSince.computeIfAbsent(node, first -> context.nanos());
        boolean isGone = context.nanos() - since > EPHEMERAL_RETENTION_NANOS
                || context.discovery().isGone(node);
        return isGone && !staysDrained(node);
    }

    private boolean staysDrained(NodeId node) {
        return context.ownWindow(node)
                .filter(window -> window.until().toEpochMilli() - context.wallMillis() > BEFORE_WINDOW_END_MILLIS)
                .isPresent();
    }

    private Optional<Command.FailureDecision> failureDecision(Node node) {
        if (node.id().equals(context.self())) {
            return Optional.of(new Command.FailureDecision(node.id(), NodeState.ONLINE, ""));
        }
        return context.liveness()
                .peer(node.id())
                .flatMap(peer -> context.topology().isLargeCluster()
                        ? confirmation.decide(peer, ownDecision(node, peer))
                        : ownDecision(node, peer));
    }

    /** Returns the decision that follows from this leader's own observation. */
    private Optional<Command.FailureDecision> ownDecision(Node node, Peer peer) {
        return switch (peer.state()) {
            case ONLINE, OFFLINE, LEFT ->
                Optional.of(new Command.FailureDecision(node.id(), peer.state(), peer.reason()));
            case SUSPECT -> Optional.empty();
            case UNKNOWN -> node.claimed() ? decideUnheard(node) : Optional.empty();
        };
    }

    /**
     * Decides the state of a node that this leader has never heard from.
     *
     * <p>This is needed after the leader has loaded the log from the database. The nodes in that log may have stopped
     * before the leader started, so the leader cannot have observed their loss. The leader may also need to take over
     * the name of one of those nodes.
     */
    private Optional<Command.FailureDecision> decideUnheard(Node node) {
        boolean isSuccessor = context.raft().membership().isOpen() && !context.isInTable();
        boolean isGone = context.raft().membership().usesDatabase()
                && context.discovery().isGone(node.id());
        if (predecessors.contains(node.id())
                && !isGone
                && node.lifetime() == Lifetime.EPHEMERAL
                && context.discovery().isUnregistered(node.id())) {
            return Optional.of(new Command.FailureDecision(node.id(), NodeState.LEFT, ""));
        }
        return isGone
                        || isSilentTooLong(node.id())
                        || (isSuccessor
                                && node.name().equals(context.setup().self().name()))
                ? Optional.of(new Command.FailureDecision(node.id(), NodeState.OFFLINE, OfflineReason.NOT_HEARD.text()))
                : Optional.empty();
    }

    /**
     * Returns true if a node has stayed silent for too long since this leader learned of it. The timeout gives a node
     * that has just joined time for its first heartbeat.
     */
    private boolean isSilentTooLong(NodeId node) {
        long since = silentSince.computeIfAbsent(node, first -> context.nanos());
        return context.nanos() - since > FIRST_HEARTBEAT_TIMEOUT_NANOS;
    }

    private CommandId submit(Command command) {
        return submissions.submitAsLeader(LeaderDuties.AUTHOR, command);
    }
}
