package io.arewealive.core.consensus.state;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Computes the state that results from replaying the whole log of a stopped node, including entries that are not known
 * to be committed. Such an entry may have been acknowledged to a client. Applying all entries ensures that no
 * acknowledged command in this log is lost, but unacknowledged commands may also take effect.
 */
public final class OfflineLogSurvey {

    /** The author name of an automatic recovery, which no operator has requested. */
    static final String AUTOMATIC_RECOVERY = "awa.discovery";

    /** The author name of an automatic recovery that has lost no commit. */
    static final String LOSSLESS_RECOVERY = "awa.discovery.quorum";

    private final RecoveredState recovered;
    private final ClusterState state;
    private final Membership membership;

    private OfflineLogSurvey(RecoveredState recovered, ClusterState state, Membership membership) {
        this.recovered = recovered;
        this.state = state;
        this.membership = membership;
    }

    /**
     * Replays a recovered log.
     *
     * @throws WireException if it was written by a newer version
     */
    public static OfflineLogSurvey of(UUID clusterId, RecoveredState recovered) {
        ClusterState state = recovered.snapshot().index() > 0
                ? ClusterState.restore(recovered.snapshotData())
                : new ClusterState(clusterId);
        Membership membership = recovered.snapshot().membership();
        for (Entry entry : recovered.entries()) {
            if (entry.kind() == Entry.Kind.MEMBERSHIP) {
                membership = RaftCodec.membershipOf(entry);
            }
            state.apply(entry, membership);
        }
        return new OfflineLogSurvey(recovered, state, membership);
    }

    public TableView table() {
        return state.table().view();
    }

    /** Returns the voters according to the latest membership in the log. */
    public Set<NodeId> voters() {
        return membership.voters();
    }

    /** The initial state of an epoch. */
    public record InitialState(SnapshotMeta meta, Bytes data) {
        /** Returns a copy whose membership uses the given quorum rule. */
        public InitialState with(QuorumRule rule) {
            return new InitialState(
                    new SnapshotMeta(
                            meta.index(),
                            meta.term(),
                            Membership.of(meta.membership().voters(), rule)),
                    data);
        }
    }

    /**
     * Applies the command that makes the survivor the only voter of a new epoch, and returns the resulting state. This
     * object then represents that state.
     *
     * @param id the id of the recovery command
     */
    public InitialState recover(NodeId survivor, Epoch epoch, UUID id, long wallMillis) {
        SnapshotMeta meta = applyRecovery(survivor, epoch, id, wallMillis, "operator:recover");
        return new InitialState(meta, state.snapshot());
    }

    /**
     * Returns the initial state of an epoch that this node has claimed in the discovery table. The state contains all
     * data in this log, or is an empty cluster if the node has no data.
     *
     * @param settings the cluster-wide settings of an empty cluster
     * @param notice a write that is applied to the key-value store if the cluster continues with existing data,
     *     but may have lost commits
     * @param isLossless whether the discovery table shows that this log has every commit
     */
    public InitialState form(
            NodeId self,
            ClusterEntry cluster,
            Map<String, String> settings,
            KvWrite notice,
            boolean isLossless,
            long wallMillis) {
        if (recovered.snapshot().index() == 0) {
            return new InitialState(
                    RecoveredState.forBootstrap(self).snapshot(),
                    ClusterState.bootstrapSnapshot(cluster.clusterId(), settings, cluster.tokenFloor()));
        }
        boolean isQuiet = isLossless && hasCommittedWithDatabase();
        String author = isQuiet ? LOSSLESS_RECOVERY : AUTOMATIC_RECOVERY;
        SnapshotMeta meta = applyRecovery(self, cluster.epoch(), cluster.epoch().origin(), wallMillis, author);
        state.kv().startTokensAfter(cluster.tokenFloor());
        if (!isQuiet) {
            state.kv().apply(notice, new WriteContext(author, wallMillis, Long.MAX_VALUE, change -> {}, lease -> {}));
        }
        return new InitialState(meta, state.snapshot());
    }

    /** Returns true if none of the last voters can have committed an entry without the database. */
    private boolean hasCommittedWithDatabase() {
        return membership.usesDatabase()
                && membership.allVoters().allMatch(voter -> state.protocol(voter) >= Protocol.DATABASE_COMMITS);
    }

    private SnapshotMeta applyRecovery(NodeId survivor, Epoch epoch, UUID id, long wallMillis, String author) {
        SnapshotMeta meta = recovered.forNewEpoch(survivor);
        var recovery = new Command.Recovered(survivor, epoch.number());
        Bytes command = new Envelope(new CommandId(id), wallMillis, author, recovery).encode();
        state.apply(new Entry(meta.index(), meta.term(), Entry.Kind.COMMAND, command), meta.membership());
        return meta;
    }
}
