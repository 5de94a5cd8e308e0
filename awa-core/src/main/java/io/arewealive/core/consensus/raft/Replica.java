package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.node.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The state that all parts of a node's Raft machine share, such as log, term and role, and the operations that change
 * it.
 */
final class Replica {

    /** The result of merging entries from another node. */
    enum Merge {
        /** The entries were appended, or were already in the log. */
        DONE,
        /** The entries do not connect to this log: their previous index is beyond its last entry. */
        BEYOND,
        /** The entry at the previous index has a different term in this log, and is not committed. */
        CONFLICT,
        /** The entries conflict with committed ones: one of the two logs is damaged. */
        DAMAGED
    }

    private record Installing(long write, SnapshotMeta meta, Bytes data) {}

    final NodeId self;
    RaftTiming timing;
    TimingNanos timingNanos;
    final RandomGenerator random;
    final RaftOutbox out = new RaftOutbox();
    final EntryLog log;
    final Journal journal;
    final DatabaseVoter database = new DatabaseVoter(this);
    final Set<NodeId> suspects = new HashSet<>();

    long now;
    RaftRole role = RaftRole.OBSERVER;
    /** The other voter of a pair, if this node is permitted to decide without it. */
    Optional<NodeId> excludedVoter = Optional.empty();

    Optional<NodeId> leader = Optional.empty();

    private HardState hardState;
    private long leaderContacted;
    private long commit;
    private long applied;
    private Optional<Installing> installing = Optional.empty();
    private long remoteUpdates;
    /**
     * When this node last received entries or a heartbeat, or was the leader. Initially the startup time, because the
     * node does not know what happened before.
     */
    private long lastReplication;

    Replica(NodeId self, RaftTiming timing, RecoveredState recovered, RandomGenerator random, long now) {
        this.self = self;
        this.timing = timing;
        this.timingNanos = TimingNanos.of(timing);
        this.random = random;
        this.now = now;
        lastReplication = now;
        log = new EntryLog(recovered.snapshot(), recovered.entries());
        commit = Math.max(recovered.snapshot().index(), Math.min(recovered.commit(), log.lastIndex()));
        journal = new Journal(log, out, commit);
        hardState = recovered.hardState();
        enterTerm(log.lastTerm());
    }

    void setTiming(RaftTiming newTiming) {
        timing = newTiming;
        timingNanos = TimingNanos.of(newTiming);
    }

    long term() {
        return hardState.term();
    }

    Optional<NodeId> vote() {
        return hardState.vote();
    }

    long commit() {
        return commit;
    }

    /**
     * Returns the index up to which entries are committed and on this node's disk. They may be applied, and this node
     * reports this position to others.
     */
    long durableCommit() {
        return Math.min(commit, journal.durable());
    }

    long applied() {
        return applied;
    }

    Membership membership() {
        return log.membership();
    }

    /**
     * Returns the voters that count for a quorum: the whole membership, unless this node decides without the other
     * voter of a pair.
     */
    Membership deciders() {
        return excludedVoter.map(other -> membership().without(other, self)).orElseGet(this::membership);
    }

    boolean isVoter() {
        return membership().isVoter(self);
    }

    /**
     * Returns true if this node campaigns when there is no leader. A voter does, and so does a node that may take over
     * a database that no leader uses. A node whose removal is not committed yet also campaigns: other nodes may depend
     * on its log, and then no other node can win (Raft thesis 4.2.2).
     */
    boolean mayLead() {
        return isVoter()
                || (log.membershipIndex() > commit && log.membershipAt(commit).isVoter(self))
                || (mayTakeOver() && database.isVacant());
    }

    /** Returns true if this node may lead without being a voter, because the database alone is the quorum. */
    boolean mayTakeOver() {
        return membership().isOpen() && database.use().mayTakeOver();
    }

    /** Returns the role of this node while it is neither the leader nor a candidate. */
    RaftRole passiveRole() {
        return mayLead() ? RaftRole.FOLLOWER : RaftRole.OBSERVER;
    }

    boolean isLeader() {
        return role == RaftRole.LEADER;
    }

    /** Enters the term if it is later than the current one; its leader is not known yet. */
    void enterTerm(long laterTerm) {
        if (laterTerm > term()) {
            hardState = new HardState(laterTerm, Optional.empty());
            journal.hardState(hardState);
            leader = Optional.empty();
        }
    }

    /** Records a vote in the current term. */
    void voteFor(NodeId candidate) {
        hardState = new HardState(term(), Optional.of(candidate));
        journal.hardState(hardState);
    }

    /** Enters the next term and votes for this node. */
    void campaign() {
        hardState = new HardState(membership().usesDatabase() ? database.nextTerm() : term() + 1, Optional.of(self));
        journal.hardState(hardState);
        leader = Optional.empty();
    }

    /** Records contact from the leader of the current term. */
    void leaderContacted(NodeId node) {
        leaderContacted = now;
        database.leaderContacted();
        leader = Optional.of(node);
    }

    /** Records another node's report that the given leader had a quorum at the given time. */
    void leaderContactReported(NodeId node, long when) {
        if (leader.isEmpty() || when > leaderContacted) {
            leaderContacted = when;
            leader = Optional.of(node);
        }
    }

    /**
     * Returns how long ago this node last heard from the leader; negative if no leader is known. Not for use on the
     * leader itself.
     */
    long leaderAge() {
        return leader.isPresent() ? Math.max(0, now - leaderContacted) : -1;
    }

    /**
     * Returns true if this node has heard from a leader recently and the failure detector does not suspect that leader.
     * Not for use on the leader itself.
     */
    boolean hasLiveLeader() {
        return leader.isPresent()
                && now - leaderContacted < timingNanos.electionMin()
                && !suspects.contains(leader.get());
    }

    void commitTo(long index) {
        commit = Math.max(commit, index);
    }

    /**
     * Records that another node has replicated its log to this node. If this node was permitted to decide without the
     * other voter of a pair, it loses that permission. The permission may be outdated, because the other node is making
     * decisions and may have changed the voters several times.
     */
    private void remoteUpdateReceived() {
        excludedVoter = Optional.empty();
        remoteUpdates++;
        lastReplication = now;
    }

    /** Records that this node has been the leader until now. */
    void leadershipEnded() {
        lastReplication = now;
    }

    /**
     * Returns the latest time at which a leader may have relied on this node for its quorum. If this node is the leader
     * now, its current term is ignored.
     */
    long lastReplication() {
        return lastReplication;
    }

    /**
     * Returns how often this node has received log replication (entries, heartbeats or snapshots) from another node.
     */
    long remoteUpdates() {
        return remoteUpdates;
    }

    /** Merges entries of another node into the log. Replaces conflicting entries that are not committed. */
    Merge merge(long prevIndex, long prevTerm, List<Entry> entries) {
        remoteUpdateReceived();
        if (prevIndex > log.lastIndex()) {
            return Merge.BEYOND;
        }
        if (prevIndex >= log.baseIndex() && !log.matches(prevIndex, prevTerm)) {
            return prevIndex <= commit ? Merge.DAMAGED : Merge.CONFLICT;
        }
        for (Entry entry : entries) {
            if (entry.index() < log.baseIndex() || log.matches(entry.index(), entry.term())) {
                continue;
            }
            if (entry.index() <= commit) {
                return Merge.DAMAGED;
            }
            if (entry.index() <= log.lastIndex()) {
                log.truncateAfter(entry.index() - 1);
                journal.truncatedAfter(entry.index() - 1);
            }
            log.append(entry);
        }
        return Merge.DONE;
    }

    /** Adopts a more up-to-date log from the database, unless that log conflicts with committed entries. */
    void adopt(StoredLog stored, RecoveredState loaded) {
        long lastTerm = stored.lastTerm();
        // Enter the last term of the adopted log. If this node is already in a later term, move on to the next term
        // instead, and so stop following the current leader. That leader may assume that this node still has entries
        // that the adoption is about to remove.
        enterTerm(term() > lastTerm ? term() + 1 : lastTerm);
        SnapshotMeta base = loaded.snapshot();
        if (base.index() > commit) {
            install(base, loaded.snapshotData());
        }
        if (merge(base.index(), base.term(), loaded.entries()) == Merge.DONE) {
            commitTo(loaded.commit());
        } else {
            database.conflictsWith(stored);
        }
    }

    /** Returns whether the entries have consecutive indexes, possible terms and readable memberships. */
    static boolean isWellFormed(long prevIndex, long prevTerm, long term, List<Entry> entries) {
        long index = prevIndex;
        long minTerm = prevTerm;
        for (Entry entry : entries) {
            if (entry.index() != ++index || entry.term() < minTerm || entry.term() > term) {
                return false;
            }
            minTerm = entry.term();
            if (entry.kind() == Entry.Kind.MEMBERSHIP && !isMembership(entry)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isMembership(Entry entry) {
        try {
            RaftCodec.membershipOf(entry);
            return true;
        } catch (WireException notOne) {
            return false;
        }
    }

    /**
     * Returns whether a received snapshot is being written to disk. Until that is done, nothing is applied and no
     * snapshot is sent.
     */
    boolean isInstalling() {
        return installing.isPresent();
    }

    /**
     * Installs a received snapshot, which replaces the log up to the snapshot's index. Later entries are kept only if
     * they are consistent with the snapshot.
     */
    void install(SnapshotMeta meta, Bytes data) {
        remoteUpdateReceived();
        boolean keepTail = meta.index() > log.baseIndex() && log.matches(meta.index(), meta.term());
        long write = journal.snapshot(meta, data, !keepTail, commit);
        log.install(meta, keepTail);
        commitTo(meta.index());
        installing = Optional.of(new Installing(write, meta, data));
    }

    /**
     * Completes the installation of a received snapshot if it is on disk, and returns its metadata. Otherwise returns
     * empty.
     */
    Optional<SnapshotMeta> finishInstalling() {
        Optional<Installing> done = installing.filter(each -> journal.isDone(each.write()));
        done.ifPresent(each -> {
            installing = Optional.empty();
            restore(each.meta(), each.data());
        });
        return done.map(Installing::meta);
    }

    /** Emits the effect that restores the state machine from a snapshot. */
    void restore(SnapshotMeta meta, Bytes data) {
        out.add(new RaftEffect.Restore(meta, data));
        applied = meta.index();
    }

    /** Emits {@code Apply} effects for the entries that are committed and on disk, but not applied yet. */
    void apply() {
        while (installing.isEmpty() && applied < durableCommit()) {
            List<Entry> entries = log.slice(applied + 1, durableCommit(), Integer.MAX_VALUE);
            applied = entries.get(entries.size() - 1).index();
            out.add(new RaftEffect.Apply(entries));
        }
    }
}
