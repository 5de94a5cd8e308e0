package io.arewealive.core.consensus.state;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The backed-up state of a cluster, from which a new cluster is created. */
public final class RestoredState {

    private final ClusterState state;

    private RestoredState(ClusterState state) {
        this.state = state;
    }

    /**
     * Reads a snapshot.
     *
     * @throws io.arewealive.core.base.wire.WireException if it is damaged or was written by a newer version
     */
    public static RestoredState of(Bytes state) {
        return new RestoredState(ClusterState.restore(state));
    }

    public TableView table() {
        return state.table().view();
    }

    /** Returns the number of keys in the key-value store. */
    public int keys() {
        return state.kv().totals().keys();
    }

    /**
     * Returns the end time of the maintenance of each permanent node that is in maintenance at the given time, by node
     * name.
     */
    public Map<String, Instant> maintenanceEnds(Instant time) {
        Map<String, Instant> ends = new TreeMap<>();
        table().nodes().stream()
                .filter(node -> node.lifetime() == Lifetime.PERMANENT)
                .forEach(node -> state.failureDecisions()
                        .maintenances()
                        .of(node.id(), time.toEpochMilli())
                        .ifPresent(window -> ends.put(node.name(), window.until())));
        return ends;
    }

    /** The initial state of the new cluster. */
    public record InitialState(SnapshotMeta meta, Bytes data) {}

    /**
     * Applies the command that creates the new cluster, and returns the resulting state. This object then represents
     * that state.
     *
     * @param clusterId the id of the new cluster
     * @param first the first node and only voter of the new cluster
     * @param index the last index of the previous cluster's log that the state includes
     * @param term the term of that log
     * @param from a human-readable description of the state's origin
     * @param id the id of the restore command
     */
    public InitialState createCluster(
            UUID clusterId, NodeId first, long index, long term, String from, UUID id, long wallMillis) {
        var meta = new SnapshotMeta(index + 1, term + 1, Membership.of(Set.of(first)));
        var restoration = new Command.Restored(from, FencingTokens.floorAt(wallMillis));
        Bytes command = new Envelope(new CommandId(id), wallMillis, "operator:restore", restoration).encode();
        state.setClusterId(clusterId);
        state.apply(new Entry(meta.index(), meta.term(), Entry.Kind.COMMAND, command), meta.membership());
        return new InitialState(meta, state.snapshot());
    }
}
