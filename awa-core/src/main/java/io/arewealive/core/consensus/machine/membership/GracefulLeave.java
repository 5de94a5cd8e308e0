package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.TurnoverHistory;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Stops this node gracefully: a leader transfers its leadership, a voter is replaced, and then all nodes are notified.
 *
 * <p>A permanent node is expected to return, so it gives up its vote only if another node can replace it. A witness
 * does not count as a replacement.
 *
 * <p>A node that does not vote also notifies the leader, and then waits for a heartbeat interval. The leader may just
 * have made the node a voter without the node knowing it.
 *
 * <p>An ephemeral node first ends its own maintenance window, so that it is ready after a restart.
 *
 * <p>The node leaves in any case when the timeout expires or when no other node can replace it.
 *
 * <p>Called from the node's loop only.
 */
public final class GracefulLeave implements MachinePart {

    private static final long REPEAT_NANOS = Duration.ofMillis(200).toNanos();
    private static final long RECENT_CONTACT_NANOS = Duration.ofSeconds(10).toNanos();

    private final MachineContext context;
    private final LeaderDuties duties;
    private final Quorum quorum;
    private final CommandSubmissions submissions;
    private final long startNanos;
    private long token;
    private long deadlineNanos;
    private long nextNanos;
    private OptionalLong announcedNanos = OptionalLong.empty();
    private boolean active;
    private Optional<NodeId> notifiedLeader = Optional.empty();
    private boolean done;
    private Optional<CommandId> endOfWindow = Optional.empty();

    public GracefulLeave(MachineContext context, LeaderDuties duties, Quorum quorum, CommandSubmissions submissions) {
        this.context = context;
        this.duties = duties;
        this.quorum = quorum;
        this.submissions = submissions;
        this.startNanos = context.nanos();
    }

    /**
     * Returns the timeout for a graceful leave. It is longer with the database in the quorum, because the node may
     * first have to take over from a lost leader.
     */
    public static Duration timeout(Optional<QuorumSetting> quorum) {
        return Duration.ofMillis(quorum.orElse(QuorumSetting.INSTANCES) == QuorumSetting.INSTANCES ? 1_500 : 3_000);
    }

    public void begin(long requestToken, long timeoutNanos) {
        token = requestToken;
        deadlineNanos = context.nanos() + timeoutNanos;
        nextNanos = context.nanos();
        active = true;
        reportSurvival();
        endOwnWindow(timeoutNanos / 2);
        context.member().beginLeaving();
    }

    private void endOwnWindow(long maxWaitNanos) {
        if (context.setup().self().lifetime() == Lifetime.EPHEMERAL
                && context.ownWindow(context.self()).isPresent()) {
            endOfWindow = Optional.of(submit(new Command.EndMaintenance(Optional.of(context.self()))));
            nextNanos = context.nanos() + maxWaitNanos;
        }
    }

    /** Returns true while this node waits for the end of its window. No other node may be left to complete that write. */
    private boolean awaitsEndOfWindow() {
        if (endOfWindow.isEmpty()) {
            return false;
        }
        if (submissions.isPending(endOfWindow.get()) && quorum.isReachable() && nextNanos - context.nanos() > 0) {
            return true;
        }
        endOfWindow = Optional.empty();
        nextNanos = context.nanos();
        return false;
    }

    /**
     * Publishes an event if this ephemeral node is stopping shortly after it recovered from a hang or partition. The
     * other nodes only see that this node was lost, returned, and stopped soon afterward. Without the event, they would
     * take this for a crash followed by a failed restart. Only this process knows that it was not restarted.
     */
    private void reportSurvival() {
        Node self = context.setup().self();
        if (self.lifetime() != Lifetime.EPHEMERAL) {
            return;
        }
        Instant now = Instant.ofEpochMilli(context.wallMillis());
        Optional<ClusterEventDraft> event = new TurnoverHistory(
                        context.state().events().after(0))
                .survivalOf(self, now.minusNanos(context.nanos() - startNanos), now);
        event.map(Command.WriteAndPublish::of).ifPresent(this::submit);
    }

    private CommandId submit(Command command) {
        CommandId id = submissions.newCommandId();
        String author = "node:" + context.setup().self().name();
        submissions.submit(
                new Envelope(id, context.wallMillis(), author, command),
                new CommandClient.Own(),
                CommandSubmissions.OWN_TIMEOUT_NANOS);
        return id;
    }

    public void tick() {
        if (!active || done || awaitsEndOfWindow()) {
            return;
        }
        boolean usesDatabase = context.raft().membership().usesDatabase();
        boolean isReplaced = !context.raft().membership().isVoter(context.self()) && isAcknowledged();
        boolean isIsolated =
                (context.liveness().in(NodeState.ONLINE).isEmpty() && !usesDatabase) || !quorum.isReachable();
        if (!context.member().inCluster()
                || isReplaced
                || (usesDatabase ? isLastNode() || waitsInVain() : remainsVoter())
                || isIsolated
                || deadlineNanos - context.nanos() <= 0) {
            done = true;
            warn();
            context.outbox().toRaft(new RaftInput.Stopping());
            announceLeft();
            context.emit(new Effect.LeaveDone(token));
        } else if (nextNanos - context.nanos() <= 0 || (usesDatabase && !notifiedLeader.equals(context.leader()))) {
            notifiedLeader = context.leader();
            nextNanos = context.nanos() + REPEAT_NANOS;
            if (context.isLeader()) {
                duties.leaving(context.self(), context.setup().incarnation());
            } else {
                context.leader().ifPresent(this::announce);
            }
        }
    }

    /**
     * Returns true if this node can stop and remain a voter. This requires all of the following:
     *
     * <ul>
     *   <li>This node is expected to return.
     *   <li>No node can replace it as a voter.
     *   <li>Another node is the leader, or no other node can become the leader.
     * </ul>
     */
    private boolean remainsVoter() {
        Membership membership = context.raft().membership();
        if (!membership.isVoter(context.self()) || membership.isJoint() || !Roles.keepsVote(context, context.self())) {
            return false;
        }
        Set<NodeId> online = context.liveness().in(NodeState.ONLINE);
        boolean hasSuccessor = context.state().table().view().nodes().stream()
                .anyMatch(node -> online.contains(node.id())
                        && node.votes().mayVote()
                        && !node.witness()
                        && !membership.isVoter(node.id()));
        boolean othersVote = membership.voters().stream().anyMatch(online::contains);
        return !hasSuccessor
                && (context.isLeader() ? !othersVote : context.leader().isPresent());
    }

    /**
     * Returns true if no other node keeps running, and any node that starts later can continue with the database alone.
     */
    private boolean isLastNode() {
        RaftView raft = context.raft();
        boolean isLast = context.isLeader()
                ? raft.membership().voters().size() == 1 && !duties.hasSuccessor()
                : context.liveness().in(NodeState.ONLINE).isEmpty();
        return isLast && raft.membership().isOpen() && raft.isSettled();
    }

    /**
     * Returns true if this node cannot reach the database, and waiting for its removal from the voters would not help.
     * A leader cannot commit that removal, and only keeps a voter with the database from taking over. The last other
     * voter needs no removal, because it can continue with the database.
     */
    private boolean waitsInVain() {
        return !context.discovery().isReached()
                && (context.isLeader()
                        || context.liveness().in(NodeState.ONLINE).size() < 2);
    }

    /** Warns if the remaining nodes cannot decide anything without this one. */
    private void warn() {
        Set<NodeId> voters = context.raft().membership().voters();
        Set<NodeId> online = context.liveness().in(NodeState.ONLINE);
        long left = voters.stream().filter(online::contains).count();

        if (context.raft().membership().usesDatabase()
                || (voters.size() == 2 && context.member().tieBreaker().isReached())) {
            return; // No quorum warning is needed, because another node can continue alone.
        }
        boolean endsQuorum = voters.contains(context.self()) && quorum.isReachable() && left <= voters.size() / 2;
        if (endsQuorum && !online.isEmpty()) {
            context.emit(new Effect.LogLine(
                    Severity.WARNING,
                    "stopping this node leaves the cluster without a quorum: " + left + " of " + voters.size()
                            + " voters remain, " + (voters.size() / 2 + 1)
                            + " required; writes resume when that many are running"));
        }
    }

    /**
     * Announces that this node has left. In a large cluster, only the leader and the recently contacted nodes are
     * notified; the other nodes learn it from the log.
     */
    private void announceLeft() {
        if (!context.topology().isLargeCluster()) {
            context.emit(new Effect.Broadcast(new Message.Left()));
            return;
        }
        for (NodeId node : context.liveness().nodes()) {
            if (context.nanos() - context.outbox().lastSentNanos(node) < RECENT_CONTACT_NANOS
                    || context.raft().leader().equals(Optional.of(node))) {
                context.send(node, new Message.Left());
            }
        }
    }

    private void announce(NodeId leader) {
        context.send(leader, new Message.Leaving());
        if (announcedNanos.isEmpty()) {
            announcedNanos = OptionalLong.of(context.nanos());
        }
    }

    /**
     * Returns true if enough time has passed since this node announced its shutdown to the leader, or if there is no
     * leader. If the leader had just made this node a voter, this node would have learned of that by now.
     */
    private boolean isAcknowledged() {
        long enough = Math.max(REPEAT_NANOS, context.tuning().liveness().beat().toNanos());
        return context.leader().isEmpty()
                || (announcedNanos.isPresent() && context.nanos() - announcedNanos.getAsLong() >= enough);
    }

    @Override
    public long deadlineNanos() {
        return active && !done ? Math.min(nextNanos, deadlineNanos) : Long.MAX_VALUE;
    }
}
