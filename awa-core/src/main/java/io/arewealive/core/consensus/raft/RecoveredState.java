package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state that a node finds on its disk at startup.
 *
 * @param hardState the last term and vote
 * @param commit a previously known commit index; at least that of the snapshot
 * @param snapshot the metadata of the snapshot, {@link SnapshotMeta#EMPTY} if there is none
 * @param snapshotData the state of the state machine in the snapshot; empty if there is none
 * @param entries the log after the snapshot, in ascending order without gaps
 */
public record RecoveredState(
        HardState hardState, long commit, SnapshotMeta snapshot, Bytes snapshotData, List<Entry> entries) {

    /** Copies the list. */
    public RecoveredState {
        entries = List.copyOf(entries);
    }

    /**
     * Returns the metadata of the snapshot with which a new epoch begins. This node is the only voter of the new epoch,
     * and the new log contains no entries of the previous epoch.
     *
     * <p>Returning nodes start from this snapshot too, so the previous epoch's set of voters never takes effect again.
     * That set would be unsafe, because a returning node has forgotten the votes that it cast in the previous epoch.
     */
    public SnapshotMeta forNewEpoch(NodeId self) {
        long last = entries.isEmpty()
                ? snapshot.index()
                : entries.get(entries.size() - 1).index();
        long lastTerm = entries.isEmpty()
                ? snapshot.term()
                : entries.get(entries.size() - 1).term();
        return new SnapshotMeta(last + 1, Math.max(hardState.term(), lastTerm) + 1, Membership.of(Set.of(self)));
    }

    /** Returns the state of an empty disk. */
    public static RecoveredState empty() {
        return new RecoveredState(HardState.INITIAL, 0, SnapshotMeta.EMPTY, Bytes.EMPTY, List.of());
    }

    /**
     * Returns the state of the first node of a new cluster: a snapshot of the empty state with this node as the only
     * voter. Its {@code snapshot} and {@code snapshotData} must be on disk before a machine starts from it.
     */
    public static RecoveredState forBootstrap(NodeId self) {
        var snapshot = new SnapshotMeta(1, 1, Membership.of(Set.of(self)));
        return new RecoveredState(new HardState(1, Optional.empty()), 1, snapshot, Bytes.EMPTY, List.of());
    }
}
