package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of one term in which this node is the leader. It accepts proposals, tracks their replication and changes
 * the voters. The object is discarded when the node steps down, so no state carries over to a later term.
 *
 * <p>The leader tells a removed voter of its removal before it stops sending to that voter. Otherwise the voter would
 * wait for a leader that no longer contacts it.
 */
final class LeaderTerm {

    /**
     * How many leadership transfers a leader that is being removed attempts before it completes the voter change
     * itself.
     */
    private static final int MAX_TRANSFERS = 3;

    /** After this many heartbeat intervals without a reply from a voter, the leader relies on the database instead. */
    private static final int SILENT_HEARTBEATS = 3;

    private final Replica replica;
    private final Map<NodeId, FollowerProgress> followers = new LinkedHashMap<>();
    private final Map<NodeId, FollowerProgress> departing = new LinkedHashMap<>();
    private final ObserverProgress observers = new ObserverProgress();
    private final ReadIndexRounds reads;
    private final DatabaseFollower database;

    private final LeadershipTransfer transfer = new LeadershipTransfer();
    private final long termStart;
    private long round = 1;
    private long readRound;
    private long nextHeartbeat;
    private int transferAttempts;

    LeaderTerm(Replica replica) {
        this.replica = replica;
        reads = new ReadIndexRounds(replica.out);
        database = new DatabaseFollower(replica);
        syncFollowers();
        termStart =
                replica.log.append(replica.term(), Entry.Kind.NOOP, Bytes.EMPTY).index();
        nextHeartbeat = replica.now + replica.timingNanos.heartbeat();
    }

    long deadline() {
        return Math.min(nextHeartbeat, Math.min(transfer.deadline(), database.deadline()));
    }

    DatabaseFollower database() {
        return database;
    }

    RaftView.Database databaseView() {
        boolean isNeeded = needsDatabase();
        List<NodeId> silent = isNeeded
                ? followers.keySet().stream()
                        .filter(voter -> replica.now - lastResponseNanos(voter) > replica.timingNanos.electionMin())
                        .toList()
                : List.of();
        return new RaftView.Database(
                database.matched() > 0,
                database.isLate(),
                isNeeded,
                storedByVoters(),
                false,
                silent,
                replica.database.silence());
    }

    private long storedByVoters() {
        boolean mayConfirm = replica.membership().has(QuorumRule.WHEEL)
                && database.isLate()
                && isGuarded()
                && replica.commit() >= termStart;
        return mayConfirm ? Math.max(0, Majority.reached(replica.deciders(), this::matched)) : 0;
    }

    /** Returns until when this leader can rule out a new epoch that it does not know of. */
    private long guardedUntil() {
        return replica.membership().has(QuorumRule.WHEEL) ? database.guardedUntil() : TimingNanos.NEVER;
    }

    private boolean isGuarded() {
        return replica.now < guardedUntil();
    }

    /** Returns true if the responsive voters cannot confirm a read without the database. */
    private boolean needsDatabase() {
        if (!replica.membership().usesDatabase()) {
            return false;
        }
        long oldest = replica.now - SILENT_HEARTBEATS * replica.timingNanos.heartbeat();
        return !isGuarded()
                || !replica.deciders()
                        .hasQuorum(voter -> !voter.equals(Membership.DATABASE)
                                && !replica.suspects.contains(voter)
                                && lastResponseNanos(voter) >= oldest);
    }

    /**
     * Returns true if the leader is waiting for replies from voters in order to make progress, and not just as a sign
     * of life.
     */
    boolean awaitsReplies() {
        for (FollowerProgress follower : followers.values()) {
            if (follower.matched() < replica.log.lastIndex()) {
                return true;
            }
        }
        return reads.awaitReplies() || !departing.isEmpty() || transfer.isUnderWay();
    }

    void propose(RaftInput.Propose proposal) {
        if (isFull(proposal)) {
            drop(proposal.token(), RaftEffect.Dropped.Reason.BUSY);
        } else if (proposal.payload().length() > RaftCodec.MAX_PAYLOAD) {
            drop(proposal.token(), RaftEffect.Dropped.Reason.REFUSED);
        } else {
            accept(proposal.token(), replica.log.append(replica.term(), Entry.Kind.COMMAND, proposal.payload()));
        }
    }

    void read(RaftInput.Read read) {
        if (reads.size() >= replica.timing.maxUncommitted()) {
            drop(read.token(), RaftEffect.Dropped.Reason.BUSY);
        } else {
            reads.add(read);
        }
    }

    void changeVoters(RaftInput.ChangeVoters change) {
        Membership old = replica.membership();
        if (transfer.isUnderWay() || !isSettled(old) || !isPossible(change, old)) {
            drop(change.token(), RaftEffect.Dropped.Reason.REFUSED);
        } else {
            accept(
                    change.token(),
                    appendMembership(
                            new Membership(new TreeSet<>(change.voters()), old.voters(), change.rule(), old.rule())));
        }
    }

    void transfer(NodeId target) {
        if (followers.containsKey(target) && replica.membership().voters().contains(target)) {
            transfer.begin(target, replica.now + replica.timingNanos.electionMax());
        }
    }

    void observed(NodeId node, long durable) {
        if (!followers.containsKey(node)) {
            observers.reported(node, durable, replica.now);
        }
    }

    /** Returns whether a node was a voter until recently and may not know yet that it was removed. */
    boolean isDeparting(NodeId node) {
        return departing.containsKey(node);
    }

    void appendReply(NodeId from, RaftMessage.AppendReply reply) {
        FollowerProgress follower = progress(from);
        if (follower != null && reply.matched() <= replica.log.lastIndex()) {
            follower.answered(reply.round(), replica.now);
            follower.accepted(reply.matched());
        }
    }

    void appendRefused(NodeId from, RaftMessage.AppendRefused reply) {
        FollowerProgress follower = progress(from);
        if (follower != null) {
            follower.answered(reply.round(), replica.now);
            follower.refused(reply.prevIndex(), reply.hint());
        }
    }

    void snapshotReply(NodeId from, RaftMessage.SnapshotReply reply) {
        FollowerProgress follower = progress(from);
        if (follower != null && reply.index() <= replica.commit()) {
            follower.answered(0, replica.now);
            follower.snapshotAnswered(reply);
        }
    }

    /** Starts a new round of heartbeats and removes outdated state when it is time. */
    void tick() {
        if (replica.now >= transfer.deadline()) {
            transfer.cancel();
        }
        if (replica.now >= nextHeartbeat) {
            nextHeartbeat = replica.now + replica.timingNanos.heartbeat();
            round++;
            reads.heartbeat();
            followers.values().forEach(FollowerProgress::heartbeat);
            departing.values().forEach(FollowerProgress::heartbeat);
            departing
                    .values()
                    .removeIf(node -> node.knowsCommitted(replica.log.membershipIndex())
                            || replica.now - node.lastResponseNanos() > 2 * replica.timingNanos.electionMax());
            long interval = replica.membership().needsObserverCopies()
                    ? replica.timingNanos.positionInterval()
                    : replica.timingNanos.longPositionInterval();
            observers.forgetBefore(replica.now - 2 * interval);
        }
    }

    /** Returns true if a quorum has replied within the longest election timeout. Otherwise this node must step down. */
    boolean hasQuorum() {
        return quorumAge() <= replica.timingNanos.electionMax();
    }

    /** Returns how long ago this leader last heard from a quorum, in nanoseconds. */
    long quorumAge() {
        return replica.now - Math.min(Majority.reached(replica.deciders(), this::lastResponseNanos), guardedUntil());
    }

    /**
     * Commits the entries that a quorum has on disk, if the last of them belongs to this term (Raft paper, 5.4.2). If
     * the database is in the quorum, it must have the entries too, so that they survive the loss of all nodes.
     */
    void advanceCommit() {
        long index = Majority.reached(replica.deciders(), this::matched);
        if (replica.membership().usesDatabase()) {
            database.await(index);
            index = Math.min(index, database.matched());
        }
        if (index > replica.commit() && replica.log.termAt(index) == replica.term()) {
            long stored = index;
            Invariants.require(
                    replica.deciders().hasQuorum(voter -> matched(voter) >= stored), "a commit without a quorum");
            replica.commitTo(index);
        }
        finishChange();
    }

    /** Returns true if this leader must step down because the committed membership does not include it. */
    boolean isOver() {
        return isCommitted() && !replica.isVoter() && !replica.mayTakeOver();
    }

    /** Sends new entries, commit indexes and heartbeats to the voters. */
    void send() {
        if (reads.areDue() && replica.commit() >= termStart) {
            round++;
            reads.ask(round, replica.commit());
            readRound = round;
        }
        followers.forEach(this::send);
        departing.forEach(this::send);
        database.send(round, needsDatabase(), readRound);
        if (isGuarded()) {
            reads.confirmed(Majority.reached(replica.deciders(), this::round));
        }
        transfer.pendingTarget().filter(this::hasWholeLog).ifPresent(this::requestCampaign);
    }

    /** Drops the pending reads when this leader steps down. */
    void end(RaftEffect.Dropped.Reason reason) {
        reads.drop(reason, replica.leader);
    }

    /** Transfers the leadership to the voter with the most up-to-date log. */
    void transferToMostCaughtUp() {
        mostCaughtUp().ifPresent(this::requestCampaign);
    }

    Map<NodeId, Long> observerPositions() {
        return observers.positions();
    }

    Map<NodeId, Long> voterPositions() {
        Map<NodeId, Long> positions = new HashMap<>();
        followers.forEach((node, follower) -> positions.put(node, follower.matched()));
        positions.put(replica.self, replica.journal.durable());

        return positions;
    }

    private boolean isFull(RaftInput.Propose proposal) {
        long limit = (proposal.hasPriority() ? 2L : 1L) * replica.timing.maxUncommitted();
        return transfer.isUnderWay() || replica.log.lastIndex() - replica.durableCommit() >= limit;
    }

    private boolean isSettled(Membership membership) {
        return !membership.isJoint() && isCommitted() && replica.commit() >= termStart;
    }

    private boolean isCommitted() {
        return replica.log.membershipIndex() <= replica.commit();
    }

    /**
     * Returns true if the requested voter change can be made now. A change that increases the reliance on the database
     * requires a ready database, because an unresponsive database would block all writes.
     */
    private boolean isPossible(RaftInput.ChangeVoters change, Membership old) {
        Set<NodeId> voters = change.voters();
        boolean reliesMore = change.rule() == QuorumRule.DATABASE
                ? !old.isOpen()
                : change.rule() == QuorumRule.WHEEL && !old.usesDatabase();
        return (!reliesMore || database.isReady())
                && !voters.isEmpty()
                && voters.size() <= RaftCodec.MAX_VOTERS
                && !Membership.of(voters, change.rule()).equals(old)
                && voters.stream()
                        .allMatch(
                                node -> old.voters().contains(node) || node.equals(replica.self) || hasCaughtUp(node));
    }

    private boolean hasCaughtUp(NodeId node) {
        OptionalLong position = observers.position(node);
        return position.isPresent() && replica.log.lastIndex() - position.getAsLong() <= replica.timing.promoteWithin();
    }

    /** Appends a membership, which is in effect as soon as it is in the log (Raft thesis 4.1). */
    private Entry appendMembership(Membership membership) {
        Entry entry = replica.log.append(replica.term(), Entry.Kind.MEMBERSHIP, RaftCodec.encode(membership));
        syncFollowers();
        return entry;
    }

    /**
     * Completes a change of voters as soon as the joint membership is committed. A leader that is not among the new
     * voters first tries to transfer its leadership.
     */
    private void finishChange() {
        Membership membership = replica.membership();
        if (!membership.isJoint() || !isCommitted() || transfer.isUnderWay()) {
            return;
        }
        Optional<NodeId> successor = mostCaughtUp();
        // Skip the transfer if this leader is still needed. For example, no other node can be elected while this node
        // decides without the other voter of a pair.
        boolean isNeeded = membership.voters().contains(replica.self)
                || !replica.deciders().equals(membership)
                || membership.usesDatabase();
        if (isNeeded || transferAttempts >= MAX_TRANSFERS || successor.isEmpty()) {
            appendMembership(Membership.of(membership.voters(), membership.rule()));
        } else {
            transferAttempts++;
            transfer(successor.get());
        }
    }

    private void syncFollowers() {
        Membership membership = replica.membership();
        departing.keySet().removeIf(membership::isVoter);
        followers.forEach((node, follower) -> {
            if (!membership.isVoter(node)) {
                departing.put(node, follower);
            }
        });
        followers.keySet().removeIf(node -> !membership.isVoter(node));
        membership.allVoters().forEach(this::follow);
    }

    private void follow(NodeId node) {
        if (!node.equals(replica.self) && !followers.containsKey(node)) {
            long next = observers.position(node).orElse(replica.log.lastIndex()) + 1;
            followers.put(node, new FollowerProgress(Math.min(next, replica.log.lastIndex() + 1), replica.now));
            observers.forget(node);
        }
    }

    private void send(NodeId to, FollowerProgress follower) {
        boolean sent = false;
        EntryLog log = replica.log;
        if (follower.next() <= log.baseIndex()) {
            sendSnapshot(to, follower);
        } else {
            while (follower.next() <= log.lastIndex() && follower.maySend(replica.timing.maxInFlight())) {
                List<Entry> entries = log.slice(follower.next(), log.lastIndex(), replica.timing.maxBatchBytes());
                sendAppend(to, follower.next() - 1, entries);
                follower.sent(entries.get(entries.size() - 1).index());
                sent = true;
            }
        }
        if (follower.updateSent(round, replica.commit()) && !sent) {
            sendAppend(to, follower.next() > log.baseIndex() ? follower.next() - 1 : 0, List.of());
        }
    }

    private void sendAppend(NodeId to, long prevIndex, List<Entry> entries) {
        long prevTerm = prevIndex == 0 ? 0 : replica.log.termAt(prevIndex);
        replica.out.send(
                to, new RaftMessage.Append(replica.term(), round, prevIndex, prevTerm, replica.commit(), entries));
    }

    private void sendSnapshot(NodeId to, FollowerProgress follower) {
        if (!replica.isInstalling()) {
            SnapshotMeta newest = replica.log.snapshot();
            long offset = follower.nextChunk(newest);
            if (offset >= 0) {
                replica.out.sendChunk(new RaftEffect.SendSnapshotChunk(
                        to, replica.term(), newest, offset, replica.timing.maxBatchBytes()));
            }
        }
    }

    private @Nullable FollowerProgress progress(NodeId node) {
        FollowerProgress follower = followers.get(node);
        return follower == null ? departing.get(node) : follower;
    }

    private boolean hasWholeLog(NodeId node) {
        return matched(node) == replica.log.lastIndex();
    }

    private void requestCampaign(NodeId target) {
        transfer.request();
        replica.out.send(target, new RaftMessage.TimeoutNow(replica.term()));
    }

    private Optional<NodeId> mostCaughtUp() {
        return replica.membership().voters().stream()
                .filter(followers::containsKey)
                .max((one, other) -> Long.compare(matched(one), matched(other)));
    }

    private long matched(NodeId voter) {
        if (voter.equals(Membership.DATABASE)) {
            return database.matched();
        }
        FollowerProgress follower = followers.get(voter);
        return follower == null ? replica.journal.durable() : follower.matched();
    }

    private long lastResponseNanos(NodeId voter) {
        if (voter.equals(Membership.DATABASE)) {
            return database.lastResponseNanos();
        }
        FollowerProgress follower = followers.get(voter);
        return follower == null ? replica.now : follower.lastResponseNanos();
    }

    private long round(NodeId voter) {
        if (voter.equals(Membership.DATABASE)) {
            return needsDatabase() ? database.round() : 0;
        }
        FollowerProgress follower = followers.get(voter);
        return follower == null ? round : follower.round();
    }

    private void accept(long token, Entry entry) {
        replica.out.add(new RaftEffect.Accepted(token, entry.index(), entry.term()));
    }

    private void drop(long token, RaftEffect.Dropped.Reason reason) {
        replica.out.add(new RaftEffect.Dropped(token, reason, Optional.of(replica.self)));
    }
}
