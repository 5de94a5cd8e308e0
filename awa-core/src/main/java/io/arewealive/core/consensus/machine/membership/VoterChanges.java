package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Changes the voters as nodes come and go, and transfers the Raft leadership if this node should not keep it. */
final class VoterChanges {

    private static final long VOTER_CHANGE_PAUSE_NANOS = Duration.ofMillis(300).toNanos();
    private static final long VOTER_CHANGE_RETRY_NANOS = Duration.ofMillis(500).toNanos();
    private static final long LEAVING_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long TRANSFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final VoterSelection voterSelection;
    private final Map<NodeId, Leave> leaving = new HashMap<>();

    private Optional<CommandId> pendingNoop = Optional.empty();
    private long voterChangesPausedUntilNanos;
    private long voterChangeToken;
    private boolean isVoterChangePending;
    private boolean awaitsDatabase;
    private long nextTransferNanos;

    /** An announced shutdown: the incarnation that announced it, and when. */
    private record Leave(long incarnation, long sinceNanos) {}

    VoterChanges(MachineContext context, CommandSubmissions submissions) {
        this.context = context;
        this.submissions = submissions;
        this.voterSelection = new VoterSelection(context);
        this.voterChangesPausedUntilNanos = context.nanos();
        this.nextTransferNanos = context.nanos();
    }

    void resetForEpoch() {
        leaving.clear();
    }

    void leaving(NodeId node, long incarnation) {
        leaving.put(node, new Leave(incarnation, context.nanos()));
    }

    void removeExpiredLeaves() {
        leaving.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue()));
    }

    void forgetPendingChange() {
        isVoterChangePending = false;
    }

    /** Returns true, once, if a voter change has been waiting for a response from the database. */
    boolean takeAwaitsDatabase() {
        boolean awaited = awaitsDatabase;
        awaitsDatabase = false;
        return awaited;
    }

    /** Allows the next voter change without the usual pause. */
    void skipPause() {
        voterChangesPausedUntilNanos = context.nanos();
    }

    /** Returns true if at least one online node could lead and has not announced its shutdown. */
    boolean hasSuccessor() {
        return context.state().table().view().nodes().stream()
                .anyMatch(node -> node.votes().mayVote()
                        && context.liveness().isOnline(node.id())
                        && !leaving.containsKey(node.id())
                        && !QuorumChoice.isBystander(context, node.id()));
    }

    /** Returns true if an announced shutdown no longer counts, because it is too old or the node has restarted. */
    private boolean isOver(NodeId node, Leave leave) {
        return context.nanos() - leave.sinceNanos() > LEAVING_NANOS
                || context.liveness()
                        .peer(node)
                        .filter(peer -> peer.incarnation() > leave.incarnation())
                        .isPresent();
    }

    void updateVoters() {
        if (context.raft().membership().isJoint()) {
            replicateTime();
        }
        if (isVoterChangePending
                || context.raft().membership().isJoint()
                || voterChangesPausedUntilNanos - context.nanos() > 0) {
            return;
        }
        Set<NodeId> gone = new HashSet<>(leaving.keySet());
        // Include nodes that have left, because a node can leave before it learns that it is a voter.
        gone.addAll(context.liveness().in(NodeState.LEFT));
        voterSelection
                .select(
                        gone,
                        context.tuning().votersMax(),
                        context.tuning().raft().promoteWithin())
                .ifPresent(this::changeVoters);
    }

    private void changeVoters(Membership next) {
        Set<NodeId> wanted = next.voters();
        assert next.usesDatabase() || wanted.size() % 2 == 1 || wanted.size() == 2 : "an even number of voters";
        voterChangesPausedUntilNanos = context.nanos() + VOTER_CHANGE_PAUSE_NANOS;
        awaitsDatabase = next.usesDatabase();
        if (!wanted.contains(context.self()) && !next.usesDatabase() && !QuorumChoice.yieldsToDatabase(context)) {
            Set<NodeId> successors = new HashSet<>(context.raft().membership().voters());
            successors.retainAll(wanted);
            Optional<NodeId> successor = mostCaughtUp(successors);
            if (successor.isPresent()) {
                context.outbox().toRaft(new RaftInput.Transfer(successor.get()));
                return;
            }
        }
        isVoterChangePending = true;
        voterChangeToken--;
        replicateTime();
        context.outbox().toRaft(new RaftInput.ChangeVoters(voterChangeToken, wanted, next.rule()));
    }

    /**
     * Submits a no-op command to put a current timestamp into the log. An entry that changes the voters has no
     * timestamp, so its events use the timestamp of the preceding command.
     */
    private void replicateTime() {
        if (pendingNoop.filter(submissions::isPending).isEmpty()) {
            pendingNoop = Optional.of(submit(new Command.Noop()));
        }
    }

    private Optional<NodeId> mostCaughtUp(Set<NodeId> successors) {
        return successors.stream()
                .filter(context.liveness()::isOnline)
                .max((a, b) -> Long.compare(matched(a), matched(b)));
    }

    private long matched(NodeId id) {
        return context.raft().position(id).orElse(0);
    }

    /**
     * Transfers the Raft leadership if this node is a witness, or if it is shutting down while still a voter. A witness
     * can win an election, because its log counts like any other log. It then hands over to a voter that has caught up
     * and is not a witness. A server without a database {@linkplain QuorumChoice#yieldsToDatabase hands over} too.
     */
    void transferLeadership() {
        boolean stops = leaving.containsKey(context.self())
                && !context.raft().membership().usesDatabase();
        boolean settled = !isVoterChangePending && !context.raft().membership().isJoint();
        boolean yields = !stops && QuorumChoice.yieldsToDatabase(context);
        if (!(stops || yields || context.setup().self().witness())
                || !settled
                || nextTransferNanos - context.nanos() > 0) {
            return;
        }
        Set<NodeId> successors = new HashSet<>(context.raft().membership().voters());
        successors.removeIf(id -> id.equals(context.self())
                || leaving.containsKey(id)
                || (yields && !QuorumChoice.canLeadWithDatabase(context, id))
                || context.raft().lastIndex() - matched(id)
                        > context.tuning().raft().promoteWithin());
        Set<NodeId> full = new HashSet<>(successors);
        full.removeIf(id -> Roles.isWitness(context, id));
        mostCaughtUp(full)
                .or(() -> stops ? mostCaughtUp(successors) : Optional.empty())
                .ifPresent(successor -> {
                    nextTransferNanos = context.nanos() + TRANSFER_INTERVAL_NANOS;
                    context.outbox().toRaft(new RaftInput.Transfer(successor));
                });
    }

    /** Called when the log has accepted a voter change. */
    void voterChangeDecided(long token) {
        if (token == voterChangeToken) {
            isVoterChangePending = false;
        }
    }

    void voterChangeDropped(RaftEffect.Dropped dropped) {
        if (dropped.token() == voterChangeToken) {
            isVoterChangePending = false;
            voterChangesPausedUntilNanos = context.nanos() + VOTER_CHANGE_RETRY_NANOS;
        }
    }

    private CommandId submit(Command command) {
        return submissions.submitAsLeader(LeaderDuties.AUTHOR, command);
    }
}
