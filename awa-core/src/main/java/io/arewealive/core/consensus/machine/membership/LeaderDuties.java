package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.machine.ring.FailureConfirmation;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.state.NodeProgress;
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
 * Duties of the leader besides replication: announces its election, records failure decisions, removes ephemeral nodes that are gone, and selects
 * the voters. Called from the node's loop only.
 */
public final class LeaderDuties implements MachinePart {

    static final String AUTHOR = ClusterState.OWN_AUTHOR;

    private static final long INTERVAL_NANOS = Duration.ofMillis(250).toNanos();
    private static final long VOTER_CHANGE_PAUSE_NANOS = Duration.ofMillis(300).toNanos();
    private static final long VOTER_CHANGE_RETRY_NANOS = Duration.ofMillis(500).toNanos();

    /** Less than a second, so that the record of progress can accompany each write of a job that runs every second. */
    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofMillis(900).toNanos();

    /** For how long a record of progress that is due waits for another command. */
    private static final long PROGRESS_WAIT_NANOS = Duration.ofMillis(850).toNanos();

    private static final long FOLLOWER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long LEAVING_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long FIRST_HEARTBEAT_TIMEOUT_NANOS =
            Duration.ofSeconds(10).toNanos();
    private static final long TRANSFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long EPHEMERAL_RETENTION_NANOS = Duration.ofMinutes(10).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final VoterSelection voterSelection;
    private final StaleVoters staleVoters;
    private final FailureConfirmation confirmation;

    private final Map<NodeId, CommandId> pendingCommands = new HashMap<>();
    private final Map<NodeId, CommandId> pendingStarts = new HashMap<>();
    private final Map<NodeId, Leave> leaving = new HashMap<>();
    private final Map<NodeId, Long> offlineSince = new HashMap<>();
    private final Map<NodeId, Long> silentSince = new HashMap<>();

    /** The nodes in the log with which this leader has started. */
    private final Set<NodeId> predecessors = new HashSet<>();

    private Optional<CommandId> pendingNoop = Optional.empty();
    private long nextNanos;
    private long leadingTerm = -1;
    private long announcedTerm = -1;
    private long voterChangesPausedUntilNanos;
    private long voterChangeToken;
    private boolean isVoterChangePending;
    private boolean awaitsDatabase;
    private long nextTransferNanos;
    private long nextProgressNanos;

    /** When a process has announced that it stops. */
    private record Leave(long incarnation, long sinceNanos) {}

    public LeaderDuties(
            MachineContext context,
            CommandSubmissions submissions,
            StaleVoters staleVoters,
            FailureConfirmation confirmation) {
        this.context = context;
        this.submissions = submissions;
        this.voterSelection = new VoterSelection(context);
        this.staleVoters = staleVoters;
        this.confirmation = confirmation;

        this.nextNanos = context.nanos();
        this.voterChangesPausedUntilNanos = context.nanos();
        this.nextTransferNanos = context.nanos();
        this.nextProgressNanos = context.nanos();
    }

    @Override
    public void resetForEpoch() {
        leadingTerm = -1;
        announcedTerm = -1;
        leaving.clear();
        predecessors.clear();
        pendingCommands.clear();
        pendingStarts.clear();
    }

    /** A node is about to stop. */
    public void leaving(NodeId node, long incarnation) {
        leaving.put(node, new Leave(incarnation, context.nanos()));
        nextNanos = context.nanos();
    }

    /** Returns whether a running node that may vote has not announced its stop. */
    boolean hasSuccessor() {
        return context.state().table().view().nodes().stream()
                .anyMatch(node -> node.votes().mayVote()
                        && context.liveness().isOnline(node.id())
                        && !leaving.containsKey(node.id()));
    }

    /** A leader that has followed no other may have its log from a restored database. Call before any command of a new leader. */
    public void raiseTokens() {
        if (context.isLeader()
                && context.raft().membership().usesDatabase()
                && !context.member().isCaughtUp()
                && context.discovery().hasLog()) {
            submit(new Command.RaiseTokens(FencingTokens.floorAt(context.wallMillis())));
        }
    }

    /** Repeats a change of the voters that Raft accepts only just after an answer of the database. */
    public void databaseAnswered() {
        if (awaitsDatabase) {
            awaitsDatabase = false;
            voterChangesPausedUntilNanos = context.nanos();
            runSoon();
        }
    }

    /** With the database, a further change follows without a pause, because several nodes may be stopping. */
    public void votersApplied() {
        if (context.raft().membership().usesDatabase()) {
            voterChangesPausedUntilNanos = context.nanos();
            runSoon();
        }
    }

    /** Runs the duties in the next step because something has changed. */
    public void runSoon() {
        nextNanos = Math.min(nextNanos, context.nanos());
    }

    public void tick() {
        notePredecessors();
        if (nextNanos - context.nanos() > 0) {
            return;
        }
        nextNanos = context.nanos() + INTERVAL_NANOS;
        leaving.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue()));
        if (!context.isLeader()) {
            isVoterChangePending = false;
            nextNanos = context.nanos() + FOLLOWER_INTERVAL_NANOS;
            return;
        }
        if (leadingTerm != context.raft().term()) {
            leadingTerm = context.raft().term();
            offlineSince.clear();
            silentSince.clear();
        }
        offlineSince.keySet().removeIf(id -> context.state().table().find(id).isEmpty());
        silentSince.keySet().removeIf(id -> context.state().table().find(id).isEmpty());
        boolean hasName = context.isInTable();
        if (announcedTerm != context.raft().term() && hasName) {
            announcedTerm = context.raft().term();
            submit(new Command.Elected(context.self(), announcedTerm));
        }
        pendingCommands.values().removeIf(id -> !submissions.isPending(id));
        pendingStarts.values().removeIf(id -> !submissions.isPending(id));
        context.state().table().view().nodes().forEach(this::updateNode);
        recordProgressIfDueFor(PROGRESS_WAIT_NANOS);
        updateVoters();
        transferLeadership();
    }

    /** Runs in every step, because this node may have joined before the duties are due again. */
    private void notePredecessors() {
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

    /** Returns whether an announced stop is long past, or the node has been started again and may vote. */
    private boolean isOver(NodeId node, Leave leave) {
        return context.nanos() - leave.sinceNanos() > LEAVING_NANOS
                || context.liveness()
                        .peer(node)
                        .filter(peer -> peer.incarnation() > leave.incarnation())
                        .isPresent();
    }

    private void updateNode(Node node) {
        if (context.liveness().isOnline(node.id())) {
            predecessors.remove(node.id());
        }
        recordStart(node.id());
        if (pendingCommands.containsKey(node.id())) {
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
            recordProgress(node.id());
        }
    }

    /** Records the starts of all voters after a change of the leader or the voters, before later commands of clients. */
    public void recordStarts() {
        context.raft().membership().voters().forEach(this::recordStart);
    }

    /**
     * Records the current start of a voter in the log if it is not recorded yet. The record precedes every decision that depends on hearing from
     * this start, so all nodes that take part in later decisions know of it, even after a restart.
     */
    public void recordStart(NodeId voter) {
        if (!context.isLeader()
                || !context.raft().membership().isVoter(voter)
                || context.state().table().find(voter).isEmpty()) {
            return;
        }
        NodeProgress reported = progressOf(voter);
        CommandId before = pendingStarts.get(voter);
        if (reported.incarnation() > context.state().progress(voter).incarnation()
                && (before == null || !submissions.isPending(before))) {
            pendingStarts.put(
                    voter, submit(new Command.RecordProgress(voter, reported.incarnation(), reported.applied())));
        }
    }

    private NodeProgress progressOf(NodeId voter) {
        return voter.equals(context.self())
                ? new NodeProgress(context.setup().incarnation(), context.raft().applied())
                : staleVoters.received(voter);
    }

    /** Records the progress of the voters with the commands of this step, if there are any, so that they share the writes to disks and database. */
    public void accompanyCommands() {
        if (context.isLeader() && submissions.isProposing()) {
            recordProgressIfDueFor(0);
        }
    }

    private void recordProgressIfDueFor(long nanos) {
        Set<NodeId> voters = context.raft().membership().voters();
        if (context.nanos() - nextProgressNanos < nanos || voters.size() <= 1) {
            return;
        }
        nextProgressNanos = context.nanos() + PROGRESS_INTERVAL_NANOS;
        for (NodeId voter : voters) {
            if (context.state().progress(voter).applied() < context.state().lastChangeIndex()
                    && context.state().table().find(voter).isPresent()) {
                recordProgress(voter);
            }
        }
    }

    /** Records how far a voter has applied the log. */
    private void recordProgress(NodeId voter) {
        NodeProgress reported = progressOf(voter);
        if (reported.applied() > context.state().progress(voter).applied()
                && !pendingCommands.containsKey(voter)
                && !pendingStarts.containsKey(voter)) {
            var record = new Command.RecordProgress(voter, reported.incarnation(), reported.applied());
            pendingCommands.put(voter, submissions.submitRoutineAsLeader(AUTHOR, record));
        }
    }

    /**
     * Returns whether a node has left, or has been offline long enough by this leader's monotonic clock. Wall clocks jump and differ between
     * hosts.
     */
    private boolean isExpired(NodeId node, NodeCondition standing) {
        if (standing.state() != NodeState.OFFLINE) {
            offlineSince.remove(node);
            return standing.state() == NodeState.LEFT;
        }
        long since = offlineSince.computeIfAbsent(node, first -> context.nanos());
        return context.nanos() - since > EPHEMERAL_RETENTION_NANOS
                || context.discovery().isGone(node);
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

    /** A leader that has loaded the log from the database has not seen its predecessors stop, and may need the name of one. */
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

    /** Returns whether a node has not been heard for too long since this leader learned of it. A node that has just joined is heard shortly. */
    private boolean isSilentTooLong(NodeId node) {
        long since = silentSince.computeIfAbsent(node, first -> context.nanos());
        return context.nanos() - since > FIRST_HEARTBEAT_TIMEOUT_NANOS;
    }

    private void updateVoters() {
        if (context.raft().membership().isJoint()) {
            replicateTime();
        }
        if (isVoterChangePending
                || context.raft().membership().isJoint()
                || voterChangesPausedUntilNanos - context.nanos() > 0) {
            return;
        }
        Set<NodeId> gone = new HashSet<>(leaving.keySet());
        gone.addAll(context.liveness().in(NodeState.LEFT)); // a node that left before it learned that it is a voter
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
        if (!wanted.contains(context.self()) && !next.usesDatabase()) {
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

    /** Adds a command without effect, because entries that change the voters contain no time: their events use the time of the preceding command. */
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
     * Transfers the leadership if this node stops and remains a voter. A witness can win an election because its log counts like any other; it
     * transfers the leadership to a full node that has caught up.
     */
    private void transferLeadership() {
        boolean stops = leaving.containsKey(context.self())
                && !context.raft().membership().usesDatabase();
        boolean settled = !isVoterChangePending && !context.raft().membership().isJoint();
        if (!(stops || context.setup().self().witness()) || !settled || nextTransferNanos - context.nanos() > 0) {
            return;
        }
        Set<NodeId> successors = new HashSet<>(context.raft().membership().voters());
        successors.removeIf(id -> id.equals(context.self())
                || leaving.containsKey(id)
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

    /** The log has accepted a change of voters. */
    public void voterChangeDecided(long token) {
        if (token == voterChangeToken) {
            isVoterChangePending = false;
        }
    }

    public void voterChangeDropped(RaftEffect.Dropped dropped) {
        if (dropped.token() == voterChangeToken) {
            isVoterChangePending = false;
            voterChangesPausedUntilNanos = context.nanos() + VOTER_CHANGE_RETRY_NANOS;
        }
    }

    private CommandId submit(Command command) {
        return submissions.submitAsLeader(AUTHOR, command);
    }

    @Override
    public long deferrableDeadlineNanos() {
        return nextNanos;
    }
}
