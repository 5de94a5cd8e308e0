package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * An immutable snapshot of the Raft machine's state.
 *
 * @param role the current role of this node
 * @param term the current term
 * @param leader the known leader of that term
 * @param commit the highest known committed index
 * @param applied the highest index handed out to be applied
 * @param lastIndex the last index of the log
 * @param firstIndex the first index that is still in memory
 * @param membership the voters in effect
 * @param isSettled whether the membership is committed and not changing
 * @param deciders the voters that count for a quorum: the whole membership, unless this node decides without the other
 *     voter of a pair
 * @param remoteUpdates how often this node has received log replication from another node; while this count is
 *     unchanged, no other node has made a decision that needed this node
 * @param lastReplicationNanos the latest time at which this node may have counted toward a leader's quorum, excluding a
 *     term that it currently leads
 * @param quorum on a leader, whether a quorum has replied within the last election timeout; on other nodes, whether
 *     they have heard from such a leader within that time
 * @param voterPositions on a leader, the index up to which the leader and each voter are known to have the log on disk;
 *     otherwise empty
 * @param observerPositions the same index for each observer that has reported its position
 */
public record RaftView(
        RaftRole role,
        long term,
        Optional<NodeId> leader,
        long commit,
        long applied,
        long lastIndex,
        long lastTerm,
        long firstIndex,
        Membership membership,
        boolean isSettled,
        Membership deciders,
        long remoteUpdates,
        long lastReplicationNanos,
        boolean quorum,
        Map<NodeId, Long> voterPositions,
        Map<NodeId, Long> observerPositions,
        Database database) {

    /**
     * The state of the database, mostly as seen by the leader.
     *
     * @param hasLog whether the database held this leader's log after the last write
     * @param isLate whether the database is failing or slow
     * @param isNeeded whether the responsive voters cannot confirm a read without the database
     * @param storedByVoters the index up to which entries wait only for a late database; 0 if there are none, or if a
     *     new epoch may have begun. Every later leader of this epoch has these entries
     * @param hasLostData on nodes other than the leader: whether there is no leader, and the database has lost entries
     * @param silentVoters the voters that have not replied to replication for an election timeout while the database is
     *     needed, even if other messages from them arrive
     */
    public record Database(
            boolean hasLog,
            boolean isLate,
            boolean isNeeded,
            long storedByVoters,
            boolean hasLostData,
            List<NodeId> silentVoters,
            Optional<Silence> silence) {}

    /**
     * The period before an election in which the database's head row did not change. It applies when the database alone
     * has elected the leader. No write or lease renewal was confirmed during this period.
     *
     * @param term the term of the elected leader
     * @param lastIndex the last index of the leader's log at the election
     * @param sinceNanos the start of the period
     */
    public record Silence(long term, long lastIndex, long sinceNanos) {}

    /** Copies the maps. */
    public RaftView {
        voterPositions = Map.copyOf(voterPositions);
        observerPositions = Map.copyOf(observerPositions);
    }

    /** Returns the index up to which a node has the log on disk, if this node is the leader and knows it. */
    public OptionalLong position(NodeId node) {
        Long position = voterPositions.containsKey(node) ? voterPositions.get(node) : observerPositions.get(node);
        return position == null ? OptionalLong.empty() : OptionalLong.of(position);
    }

    /**
     * Returns the number of nodes, other than {@code except}, that are known to have the entry at this index on disk.
     */
    public long countCopies(long index, NodeId except) {
        return Stream.concat(voterPositions.entrySet().stream(), observerPositions.entrySet().stream())
                .filter(each -> each.getValue() >= index && !each.getKey().equals(except))
                .count();
    }

    /** Returns the highest value that a quorum of the deciding voters has reached. */
    public long reachedByQuorum(ToLongFunction<NodeId> value) {
        return Majority.reached(deciders, value);
    }

    /** Returns true if this node decides without the other voter of a pair. */
    public boolean isAlone() {
        return !deciders.equals(membership);
    }
}
