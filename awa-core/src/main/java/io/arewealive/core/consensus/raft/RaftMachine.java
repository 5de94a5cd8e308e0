package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The Raft state machine of one node, with pre-vote, joint consensus, leadership transfer and ReadIndex as described in
 * the Raft thesis.
 *
 * <p>It has no thread, clock, disk or network: each step takes inputs and the current time, and returns effects. Inputs
 * of the same step share one write and one message to each follower. The first step returns the state found on disk:
 * {@code Restore}, then {@code Apply} up to the commit index known there. Called from one thread only.
 *
 * <p>An entry is applied once it is committed and on this node's own disk, so that everything this node has shown is
 * still in its log after a crash.
 */
public final class RaftMachine {

    /**
     * The commit index is written to disk with the next entries, or on its own after this many heartbeat intervals.
     * This delay is longer than the lease renewal interval, so each renewal costs one disk sync instead of two.
     */
    private static final int COMMIT_HINT_HEARTBEATS = 3;

    private record ReportedState(RaftRole role, long term, Optional<NodeId> leader) {}

    private final Replica replica;
    private final Election election;
    private final Follower follower;
    private final SnapshotReceiver snapshots;
    private final Puller puller;
    private final PullServer pullServer;
    private Optional<LeaderTerm> leadership = Optional.empty();
    private Optional<RecoveredState> unrestored;
    private Optional<NodeId> snapshotSender = Optional.empty();
    private ReportedState reportedState = new ReportedState(RaftRole.OBSERVER, 0, Optional.empty());
    private Membership reportedMembership = Membership.none();
    private long lastWrite;

    /** Creates a machine that treats no entry as routine, and so withholds no entries from idle observers. */
    public RaftMachine(
            NodeId self, RaftTiming timing, RecoveredState recovered, RandomGenerator random, long nowNanos) {
        this(self, timing, recovered, entry -> false, random, nowNanos);
    }

    /**
     * Creates the machine from the state recovered from disk.
     *
     * @param isRoutine tests whether an entry, such as a lease renewal, may be sent late to observers that are not
     *     waiting for any entry
     * @param random the source of random timeouts and choices
     */
    public RaftMachine(
            NodeId self,
            RaftTiming timing,
            RecoveredState recovered,
            Predicate<Entry> isRoutine,
            RandomGenerator random,
            long nowNanos) {
        replica = new Replica(self, timing, recovered, random, nowNanos);
        replica.role = replica.passiveRole();
        election = new Election(replica);
        follower = new Follower(replica);
        snapshots = new SnapshotReceiver(replica);
        pullServer = new PullServer(replica, isRoutine);
        puller = new Puller(replica, snapshots, pullServer);
        unrestored = Optional.of(recovered);
        lastWrite = nowNanos;
    }

    /** Replaces timing and limits. Deadlines that are set already do not change. */
    public void setTiming(RaftTiming timing) {
        replica.setTiming(timing);
    }

    /** Processes one input and returns the resulting effects in order. */
    public List<RaftEffect> step(RaftInput input, long nowNanos) {
        return step(List.of(input), nowNanos);
    }

    /** Processes several inputs in order and returns the resulting effects in order. */
    public List<RaftEffect> step(List<RaftInput> inputs, long nowNanos) {
        replica.now = nowNanos;
        start();
        inputs.forEach(this::handle);
        finish();
        return replica.out.drain();
    }

    /** Returns the time by which the next {@code Tick} is required, or {@link Long#MAX_VALUE} if none is required. */
    public long deadlineNanos() {
        if (isHalted()) {
            return TimingNanos.NEVER;
        }
        long deadline = Math.min(pullServer.deadline(), wantsToPull() ? puller.deadline() : TimingNanos.NEVER);
        return Math.min(deadline, leadership.map(LeaderTerm::deadline).orElseGet(election::deadline));
    }

    /**
     * Returns true if incoming messages may need an immediate reaction: the leader is waiting for replies from voters,
     * or an observer may be about to pull entries that it lacks. In an idle cluster, this is false.
     */
    public boolean awaitsMessages() {
        return (leadership.isPresent() && leadership.get().awaitsReplies()) || pullServer.expectsLaggingPulls();
    }

    /** Returns the term of the entry at this index; -1 if the entry is not in memory. */
    public long termAt(long index) {
        return replica.log.termAt(index);
    }

    /** Returns the current state. */
    public RaftView view() {
        return new RaftView(
                replica.role,
                replica.term(),
                replica.leader,
                replica.commit(),
                replica.applied(),
                replica.log.lastIndex(),
                replica.log.lastTerm(),
                replica.log.baseIndex() + 1,
                replica.membership(),
                !replica.membership().isJoint() && replica.log.membershipIndex() <= replica.commit(),
                replica.deciders(),
                replica.remoteUpdates(),
                replica.lastReplication(),
                hasQuorum(),
                leadership.map(LeaderTerm::voterPositions).orElse(Map.of()),
                leadership.map(LeaderTerm::observerPositions).orElse(Map.of()),
                leadership
                        .map(LeaderTerm::databaseView)
                        .orElseGet(() -> new RaftView.Database(
                                false,
                                false,
                                false,
                                0,
                                replica.database.hindersElection(),
                                List.of(),
                                Optional.empty())));
    }

    /**
     * Returns the metadata for a snapshot of the state machine taken after this index was applied. Empty if no snapshot
     * is needed: a newer one is being installed, or nothing was applied since the last one.
     */
    public Optional<SnapshotMeta> snapshotMeta(long appliedIndex) {
        EntryLog log = replica.log;
        if (appliedIndex <= log.snapshot().index() || appliedIndex > replica.applied()) {
            return Optional.empty();
        }
        return Optional.of(new SnapshotMeta(appliedIndex, log.termAt(appliedIndex), log.membershipAt(appliedIndex)));
    }

    private void start() {
        unrestored.ifPresent(recovered -> {
            unrestored = Optional.empty();
            if (recovered.snapshot().index() > 0) {
                replica.restore(recovered.snapshot(), recovered.snapshotData());
            }
        });
    }

    private void handle(RaftInput input) {
        if (isHalted()) {
            reject(input);
        } else if (input instanceof RaftInput.Received received) {
            if (!received.from().equals(replica.self)) {
                receive(received.from(), received.message());
            }
        } else if (input instanceof RaftInput.Propose proposal) {
            leadership.ifPresentOrElse(leading -> leading.propose(proposal), () -> notLeader(proposal.token()));
        } else if (input instanceof RaftInput.Persisted persisted) {
            replica.journal.persisted(persisted.sequence());
            replica.finishInstalling().ifPresent(this::installed);
        } else if (input instanceof RaftInput.Tick) {
            tick();
        } else if (input instanceof RaftInput.Read read) {
            leadership.ifPresentOrElse(leading -> leading.read(read), () -> notLeader(read.token()));
        } else if (input instanceof RaftInput.ChangeVoters change) {
            leadership.ifPresentOrElse(leading -> leading.changeVoters(change), () -> notLeader(change.token()));
        } else if (input instanceof RaftInput.Transfer transfer) {
            leadership.ifPresent(leading -> leading.transfer(transfer.target()));
        } else if (input instanceof RaftInput.Alone alone) {
            grantSoloRight(alone);
        } else if (input instanceof RaftInput.Together) {
            replica.excludedVoter = Optional.empty();
        } else if (input instanceof RaftInput.Suspect suspect) {
            suspect(suspect);
        } else if (input instanceof RaftInput.Ended ended) {
            replica.leader.filter(ended.node()::equals).ifPresent(any -> election.leaderEnded());
        } else if (input instanceof RaftInput.Reachable reachable) {
            puller.reachable(reachable.nodes());
            election.reachable(reachable.nodes());
        } else if (input instanceof RaftInput.Preferred preferred) {
            puller.preferred(preferred.nodes());
        } else if (input instanceof RaftInput.UpstreamLost lost) {
            puller.lost(lost.node());
        } else if (input instanceof RaftInput.EntriesAwaited) {
            puller.entriesAwaited();
        } else if (input instanceof RaftInput.SnapshotSaved saved) {
            snapshotSaved(saved.meta());
        } else if (input instanceof RaftInput.Stopping) {
            replica.journal.flushFinally(replica.commit());
        } else if (input instanceof RaftInput.Ineligible change) {
            setIneligible(change.ineligible());
        } else if (input instanceof RaftInput.PersistFailed failed) {
            halt(failed.reason());
        } else {
            handleDatabase(input);
        }
    }

    private void handleDatabase(RaftInput input) {
        if (input instanceof RaftInput.DatabaseUse use) {
            replica.database.use(use);
        } else if (input instanceof RaftInput.EpochGuard guard) {
            replica.database.guard(guard);
        } else if (input instanceof RaftInput.LeaderLostDatabase) {
            election.replaceLeader();
        } else if (input instanceof RaftInput.DatabaseWritten written) {
            replica.database.written(written.result());
            leadership.ifPresent(leading -> leading.database().written(written.result()));
        } else if (input instanceof RaftInput.DatabaseRead read) {
            databaseRead(read);
        } else if (input instanceof RaftInput.DatabaseLoaded loaded) {
            databaseLoaded(loaded);
        } else if (input instanceof RaftInput.SnapshotEncoded encoded) {
            leadership.ifPresent(leading -> leading.database().encoded(encoded));
        } else {
            throw new AssertionError("unhandled " + input);
        }
    }

    private void databaseRead(RaftInput.DatabaseRead read) {
        boolean wasVacant = replica.database.isVacant();
        replica.database.read(read);
        if (replica.database.showsConflict(replica.leader)) {
            halt(describeConflict(replica.leader.orElseThrow()));
        } else if (replica.database.isVacant() && (!wasVacant || replica.role == replica.passiveRole())) {
            campaignSoon();
        }
    }

    private void databaseLoaded(RaftInput.DatabaseLoaded loaded) {
        if (leadership.isEmpty()
                && !replica.hasLiveLeader()
                && !replica.isInstalling()
                && !election.awaitsWinner()
                && replica.database.isAhead(loaded.head())) {
            replica.adopt(loaded.head().log(), loaded.log());
            replica.role = replica.passiveRole();
            campaignSoon();
        }
    }

    private void campaignSoon() {
        syncRole();
        if (replica.membership().usesDatabase() && !replica.hasLiveLeader()) {
            election.startNextRound();
        }
    }

    private void receive(NodeId from, RaftMessage message) {
        if (message instanceof RaftMessage.Append append) {
            append(from, append);
        } else if (message instanceof RaftMessage.AppendReply reply) {
            if (isAnswer(from, reply)) {
                leadership.ifPresent(leading -> leading.appendReply(from, reply));
            }
        } else if (message instanceof RaftMessage.AppendRefused reply) {
            if (isAnswer(from, reply)) {
                leadership.ifPresent(leading -> leading.appendRefused(from, reply));
            }
        } else if (message instanceof RaftMessage.Pull pull) {
            leadership.ifPresent(leading -> leading.observed(from, pull.durable()));
            pullServer.pull(from, pull, leaderAge());
        } else if (message instanceof RaftMessage.PullReply reply) {
            pullReply(from, reply);
        } else if (message instanceof RaftMessage.Position position) {
            leadership.ifPresent(leading -> leading.observed(from, position.durable()));
        } else if (message instanceof RaftMessage.PreVote preVote) {
            election.preVote(from, preVote);
        } else if (message instanceof RaftMessage.PreVoteReply reply) {
            if (reply.granted() || isAnswer(from, reply)) {
                election.preVoteReply(from, reply);
            }
        } else if (message instanceof RaftMessage.Vote vote) {
            if (!election.ignores(vote)) {
                enterTerm(vote.term());
                election.vote(from, vote);
            }
        } else if (message instanceof RaftMessage.VoteReply reply) {
            if (isAnswer(from, reply)) {
                election.voteReply(from, reply);
            }
        } else if (message instanceof RaftMessage.SnapshotChunk chunk) {
            chunk(from, chunk);
        } else if (message instanceof RaftMessage.SnapshotReply reply) {
            if (isAnswer(from, reply)) {
                leadership.ifPresent(leading -> leading.snapshotReply(from, reply));
            }
        } else if (message instanceof RaftMessage.TimeoutNow now) {
            if (now.term() == replica.term() && replica.role == RaftRole.FOLLOWER) {
                election.campaignForTransfer();
            }
        } else {
            throw new AssertionError("unhandled " + message);
        }
    }

    /**
     * Returns true if a message is a reply, in the current term, from a voter or a recently removed voter. If a voter's
     * message has a later term, this node enters that term.
     */
    private boolean isAnswer(NodeId from, RaftMessage message) {
        if (!replica.membership().isVoter(from)) {
            return message.term() == replica.term()
                    && leadership.filter(leading -> leading.isDeparting(from)).isPresent();
        }
        boolean later = message.term() > replica.term();
        enterTerm(message.term());
        return !later && message.term() == replica.term();
    }

    private void append(NodeId from, RaftMessage.Append append) {
        if (append.term() < replica.term()) {
            replica.out.send(from, new RaftMessage.AppendRefused(replica.term(), 0, append.prevIndex(), 0));
            return;
        }
        enterTerm(append.term());
        if (replica.isLeader()
                || !Replica.isWellFormed(append.prevIndex(), append.prevTerm(), append.term(), append.entries())) {
            return;
        }
        replica.role = replica.passiveRole();
        election.leaderContacted(from);
        if (!follower.append(from, append)) {
            halt(describeConflict(from));
        }
    }

    private void pullReply(NodeId from, RaftMessage.PullReply reply) {
        if (!wantsToPull()
                || !Replica.isWellFormed(reply.prevIndex(), reply.prevTerm(), reply.term(), reply.entries())) {
            return;
        }
        enterTerm(reply.term());
        if (!puller.receive(from, reply) || replica.database.showsConflict(reply.leader())) {
            halt(describeConflict(from));
        }
    }

    private void chunk(NodeId from, RaftMessage.SnapshotChunk chunk) {
        enterTerm(chunk.term());
        if (replica.isLeader()) {
            return;
        }
        long index = chunk.meta().index();
        if (index <= replica.commit()) {
            if (index <= replica.journal.durable()) {
                replica.out.send(from, new RaftMessage.SnapshotReply(replica.term(), index, chunk.total(), true));
            }
            return;
        }
        snapshots.receive(from, chunk);
        if (puller.awaits(from)) {
            puller.chunkReceived();
        } else if (replica.isInstalling()) {
            snapshotSender = Optional.of(from);
        } else {
            long offset = snapshots.indexFrom(from) == index ? snapshots.receivedFrom(from) : 0;
            replica.out.send(from, new RaftMessage.SnapshotReply(replica.term(), index, offset, false));
        }
    }

    private void installed(SnapshotMeta meta) {
        snapshotSender.ifPresent(sender ->
                replica.out.send(sender, new RaftMessage.SnapshotReply(replica.term(), meta.index(), 0, true)));
        snapshotSender = Optional.empty();
    }

    private void snapshotSaved(SnapshotMeta meta) {
        if (!replica.isInstalling() && meta.index() > replica.log.snapshot().index()) {
            replica.log.compact(
                    meta,
                    replica.timing.promoteWithin(),
                    leadership.map(leading -> leading.database().neededIndex()).orElse(Long.MAX_VALUE));
        }
    }

    private void suspect(RaftInput.Suspect suspect) {
        if (suspect.lost()) {
            replica.suspects.add(suspect.node());
            puller.suspected(suspect.node());
        } else {
            replica.suspects.remove(suspect.node());
        }
        if (replica.leader.equals(Optional.of(suspect.node()))) {
            election.leaderSuspected(suspect.lost());
        }
    }

    /**
     * Grants the permission to decide without the other voter of a pair. If this node is not the leader and now needs
     * no other voter, it starts a new election immediately. It abandons any election round in progress, because another
     * node may have won the term of that round.
     */
    private void grantSoloRight(RaftInput.Alone right) {
        if (right.remoteUpdates() != replica.remoteUpdates()) {
            return;
        }
        replica.excludedVoter = Optional.of(right.other());
        if (leadership.isEmpty() && replica.deciders().equals(Membership.of(Set.of(replica.self)))) {
            replica.role = replica.passiveRole();
            election.startNextRound();
        }
    }

    private void tick() {
        if (leadership.isPresent()) {
            leadership.get().tick();
            if (!leadership.get().hasQuorum()) {
                endLeadership(RaftEffect.Dropped.Reason.NO_QUORUM);
            }
        } else {
            election.tick();
        }
        puller.tick();
    }

    /** Enters the term if it is later than the current one. */
    private void enterTerm(long term) {
        if (term > replica.term()) {
            replica.enterTerm(term);
            if (leadership.isPresent()) {
                endLeadership(RaftEffect.Dropped.Reason.NOT_LEADER);
            } else {
                replica.role = replica.passiveRole();
            }
        }
    }

    private void endLeadership(RaftEffect.Dropped.Reason reason) {
        replica.leader = Optional.empty();
        leadership.ifPresent(leading -> {
            leading.end(reason);
            replica.leadershipEnded();
        });
        leadership = Optional.empty();
        replica.role = replica.passiveRole();
        election.restart();
    }

    /**
     * Suspends or resumes campaigning. A leader that becomes ineligible transfers its leadership, so that its clients
     * do not have to wait for an election.
     */
    private void setIneligible(boolean ineligible) {
        election.setSuspended(ineligible);
        if (ineligible && leadership.isPresent()) {
            leadership.get().transferToMostCaughtUp();
            endLeadership(RaftEffect.Dropped.Reason.NOT_LEADER);
        } else if (ineligible) {
            replica.role = replica.passiveRole();
        }
    }

    private void halt(String reason) {
        if (!isHalted()) {
            endLeadership(RaftEffect.Dropped.Reason.NOT_LEADER);
            replica.role = RaftRole.HALTED;

            replica.out.add(new RaftEffect.Halted(reason));
        }
    }

    /**
     * Completes a step: advances the election, commits, writes, sends and applies, in an order that avoids repeated
     * work.
     */
    private void finish() {
        if (!isHalted()) {
            syncRole();
            if (leadership.isEmpty() && election.advance()) {
                becomeLeader();
            }
            if (leadership.isPresent()) {
                enterTerm(replica.database.term());
            }
            leadership.ifPresent(LeaderTerm::advanceCommit);
            write();
            leadership.ifPresentOrElse(this::sendAsLeader, follower::reply);
            syncRole();
            pullServer.reply(leaderAge());
            if (wantsToPull()) {
                puller.pull();
            } else {
                puller.stop();
            }
            if (replica.journal.isHardStateDurable()) {
                replica.out.release(replica.term());
            }
            replica.apply();
        }
        reportChanges();
    }

    private void becomeLeader() {
        election.won();
        replica.role = RaftRole.LEADER;
        replica.leader = Optional.of(replica.self);
        leadership = Optional.of(new LeaderTerm(replica));
    }

    private void sendAsLeader(LeaderTerm leading) {
        leading.send();
        if (leading.isOver()) {
            leading.transferToMostCaughtUp();
            endLeadership(RaftEffect.Dropped.Reason.NOT_LEADER);
        }
    }

    private void write() {
        replica.journal.flush(replica.commit());
        if (!replica.journal.isIdle()) {
            lastWrite = replica.now;
        } else if (replica.now - lastWrite >= COMMIT_HINT_HEARTBEATS * replica.timingNanos.heartbeat()) {
            replica.journal.flushCommit(replica.commit());
        }
    }

    /** Updates the role according to the membership in the log. */
    private void syncRole() {
        if (replica.role == RaftRole.OBSERVER && replica.mayLead()) {
            replica.role = RaftRole.FOLLOWER;
            election.restart();
        } else if (leadership.isEmpty() && !replica.mayLead()) {
            replica.role = RaftRole.OBSERVER;
        }
    }

    /**
     * Returns true if this node must pull entries itself. A removed voter pulls even before it knows that its removal
     * is committed, because the leader's last message may have been lost.
     */
    private boolean wantsToPull() {
        return leadership.isEmpty() && (!replica.isVoter() || (replica.leader.isEmpty() && election.isStuck()));
    }

    private boolean isHalted() {
        return replica.role == RaftRole.HALTED;
    }

    /** Returns how long ago this node last heard from a leader with a quorum, in nanoseconds; negative if never. */
    public long leaderAge() {
        return leadership.map(LeaderTerm::quorumAge).orElseGet(replica::leaderAge);
    }

    private boolean hasQuorum() {
        long age = leaderAge();
        return !isHalted() && age >= 0 && age <= replica.timingNanos.electionMax();
    }

    private void reject(RaftInput input) {
        if (input instanceof RaftInput.Propose proposal) {
            notLeader(proposal.token());
        } else if (input instanceof RaftInput.Read read) {
            notLeader(read.token());
        } else if (input instanceof RaftInput.ChangeVoters change) {
            notLeader(change.token());
        }
    }

    private void notLeader(long token) {
        replica.out.add(new RaftEffect.Dropped(token, RaftEffect.Dropped.Reason.NOT_LEADER, replica.leader));
    }

    private static String describeConflict(NodeId from) {
        return "the log of node " + from
                + " conflicts with entries committed on this node; one of the two data directories is damaged"
                + " or belongs to another cluster, or the database was restored";
    }

    private void reportChanges() {
        ReportedState current = new ReportedState(replica.role, replica.term(), replica.leader);
        if (!current.equals(reportedState)) {
            reportedState = current;
            replica.out.add(new RaftEffect.RoleChanged(current.role(), current.term(), current.leader()));
        }
        if (!replica.membership().equals(reportedMembership)) {
            reportedMembership = replica.membership();
            replica.out.add(new RaftEffect.MembershipChanged(reportedMembership));
        }
    }
}
