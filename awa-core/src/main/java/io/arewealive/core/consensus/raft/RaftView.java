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
 * @param applied the highest index returned for application
 * @param lastIndex the last index of the log
 * @param firstIndex the first index that is still in memory
 * @param membership the voters in effect
 * @param isSettled whether they are committed and not changing
 * @param deciders the voters whose majority decides: all, unless this node decides without the other one of a pair
 * @param remoteUpdates how often this node has received anything from the log of another; while this is unchanged, no other node has decided anything
 *     that needed this one
 * @param lastReplicationNanos the latest time at which this node may have counted for the quorum of a leader, apart from a term that it leads now
 * @param quorum on a leader, whether a quorum has replied within the last election timeout; on other nodes, whether such a leader was heard
 *     within that time
 * @param voterPositions on a leader, the index up to which it and each voter is known to have the log on disk; otherwise empty
 * @param observerPositions the same for the observers that have reported theirs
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
     * What a leader knows of the database.
     *
     * @param hasLog whether it has held the log of this leader after its last write
     * @param isLate whether it fails or is slow, so that commits no longer wait for it unless they need it
     * @param isNeeded whether the voters that answer are no quorum without it
     * @param hasLostData on other nodes: whether there is no leader, and it lacks entries that it had
     * @param silentVoters those that it has stood in for since an election timeout, even if other messages of them arrive
     */
    public record Database(
            boolean hasLog,
            boolean isLate,
            boolean isNeeded,
            boolean hasLostData,
            List<NodeId> silentVoters,
            Optional<Silence> silence) {}

    /** The database alone has elected the leader of this term, whose log then ended at this index. Nothing was confirmed since that time. */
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

    /** Returns the number of nodes that are known to have an entry on disk, apart from the given one. */
    public long countCopies(long index, NodeId except) {
        return Stream.concat(voterPositions.entrySet().stream(), observerPositions.entrySet().stream())
                .filter(each -> each.getValue() >= index && !each.getKey().equals(except))
                .count();
    }

    /** Returns the highest value that a majority of the deciding voters has reached. */
    public long reachedByQuorum(ToLongFunction<NodeId> value) {
        return Majority.reached(deciders, value);
    }

    /** Returns whether this node decides without the other one of a pair. */
    public boolean isAlone() {
        return !deciders.equals(membership);
    }
}
