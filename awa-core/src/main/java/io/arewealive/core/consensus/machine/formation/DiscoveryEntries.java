package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.bootstrap.BootstrapConsensus;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Determines what this node writes to the discovery table. Called from the node's loop only. */
final class DiscoveryEntries {

    private final MachineContext context;
    private final DiscoveryView view;
    private final ServerRows servers;
    private final BooleanSupplier hasReceivers;
    private final RandomGenerator random;
    private Optional<Epoch> memberOf = Optional.empty();

    DiscoveryEntries(
            MachineContext context,
            DiscoveryView view,
            ServerRows servers,
            BooleanSupplier hasReceivers,
            RandomGenerator random) {
        this.servers = servers;
        this.hasReceivers = hasReceivers;
        this.context = context;
        this.view = view;
        this.random = random;
    }

    /**
     * Returns true if the table names a different cluster, or a different epoch with the same number as this node's
     * epoch.
     */
    boolean isForeign() {
        return context.member().inCluster()
                && view.cluster()
                        .filter(entry ->
                                !entry.clusterId().equals(context.state().clusterId())
                                        || entry.epoch().isRivalOf(context.epoch()))
                        .isPresent();
    }

    /** Returns true if the table names an epoch later than this node's epoch. */
    boolean isSuperseded() {
        return context.member().inCluster()
                && view.cluster()
                        .filter(entry -> entry.epoch().isAfter(context.epoch()))
                        .isPresent();
    }

    /**
     * Marks this node as a member of the current epoch. The node must have a log, and one of the following must hold:
     *
     * <ul>
     *   <li>The node has caught up.
     *   <li>The node's row shows that its previous process was a member of this epoch.
     *   <li>The node is permanent, or the table has no cluster entry. The node is then assumed to have been a member.
     * </ul>
     */
    void updateMembership() {
        boolean wasMember = view.cluster().isEmpty()
                || isPermanent()
                || view.instances()
                        .anyMatch(entry -> entry.node().equals(context.self())
                                && entry.progress().member()
                                && entry.progress().epoch() == context.epoch().number());
        if (context.raft().lastIndex() > 0 && (context.member().isCaughtUp() || wasMember)) {
            memberOf = Optional.of(context.epoch());
        }
    }

    /** Returns the current entry of this node. */
    InstanceEntry own(Duration timeout) {
        boolean hasData = context.raft().lastIndex() > 0 && !isForeign() && !isDispensable();
        return entry(
                timeout,
                hasData && !isSuperseded() && context.raft().quorum(),
                hasData
                        ? new InstanceEntry.Progress(
                                context.epoch().number(),
                                memberOf.equals(Optional.of(context.epoch())),
                                context.raft().commit(),
                                context.raft().lastIndex())
                        : InstanceEntry.Progress.NONE);
    }

    /**
     * Returns true if other nodes must not wait for this node's data. This requires all of the following:
     *
     * <ul>
     *   <li>This node cannot write to its disk, and so cannot form the cluster.
     *   <li>The database holds a log.
     *   <li>That log has all of this node's committed entries, or this node's disk has failed for good.
     * </ul>
     */
    private boolean isDispensable() {
        DiskState disk = context.member().disk();
        return disk != DiskState.WORKS
                && view.head()
                        .filter(LogHead::holdsLog)
                        .filter(head -> disk == DiskState.FAILED
                                || head.log().lastIndex() >= context.raft().commit())
                        .isPresent();
    }

    private InstanceEntry entry(Duration timeout, boolean quorum, InstanceEntry.Progress progress) {
        Node self = context.setup().self();
        return new InstanceEntry(
                self.id(),
                self.address(),
                isPermanent(),
                timeout,
                quorum,
                progress,
                self.name(),
                hasReceivers.getAsBoolean(),
                context.setup().incarnation(),
                Protocol.VERSION);
    }

    private boolean isPermanent() {
        return context.setup().self().lifetime() == Lifetime.PERMANENT;
    }

    /**
     * Returns the changes that renew this node's entry in the discovery table.
     *
     * <p>When a node with data registers, it also rewrites the cluster entry. Another node may be trying to form the
     * cluster at the same time without having seen this node. The rewrite makes that node's {@link #claim} fail.
     */
    List<RowChange> renewal(InstanceEntry own) {
        List<RowChange> changes = new ArrayList<>(List.of(put(own)));
        view.lostKeys().ifPresent(keys -> changes.add(RowChange.put(RowChange.ABSENT, keys)));
        if (own.hasData()) {
            ClusterEntry cluster = own.quorum() ? currentCluster().withStop(OptionalLong.empty()) : currentCluster();
            if (view.rowOf(own.node()).isEmpty() || !view.cluster().equals(Optional.of(cluster))) {
                changes.add(put(cluster));
            }
        }
        if (own.quorum()) {
            servers.missing().forEach(server -> changes.add(put(server)));
        }
        if (context.isLeader() && own.quorum()) {
            changes.addAll(delete(entry -> servers.isObsolete(entry)
                    || (view.isGone(entry.node())
                            && context.state().table().find(entry.node()).isEmpty())));
        }
        return changes;
    }

    /**
     * Returns the stored cluster entry, or a new entry if the stored one is missing, comes from a backup, or is far
     * behind the current fencing tokens.
     */
    private ClusterEntry currentCluster() {
        return view.cluster()
                .filter(stored -> isSuperseded()
                        || (stored.epoch().equals(context.epoch())
                                && lastToken() - stored.tokenFloor() < KvState.MAX_LOST_GRANTS / 2))
                .orElseGet(() -> new ClusterEntry(context.state().clusterId(), context.epoch(), lastToken()));
    }

    private long lastToken() {
        return Math.max(
                context.state().kv().totals().lastLease(),
                view.cluster().map(ClusterEntry::tokenFloor).orElse(0L));
    }

    /** Returns the entry of the cluster that this node would form. */
    ClusterEntry nextCluster() {
        UUID unique = BootstrapConsensus.newClusterId(random);
        long floor = Math.max(lastToken() + KvState.MAX_LOST_GRANTS, FencingTokens.floorAt(context.wallMillis()));
        // Keep the recorded stop time only if all previous nodes have deleted their rows, which shows a clean stop. If
        // a node is gone but its row remains, that node may have worked after the recorded time.
        boolean allStoppedCleanly = delete(this::isLeftBehind).isEmpty();
        return view.cluster()
                .map(stored -> new ClusterEntry(
                        stored.clusterId(),
                        stored.epoch().next(unique),
                        floor,
                        allStoppedCleanly ? stored.stoppedMillis() : OptionalLong.empty()))
                .orElseGet(() -> new ClusterEntry(unique, Epoch.FIRST, floor));
    }

    /**
     * Returns the changes that let this node form the cluster. They fail if a node that is left behind has renewed its entry
     * meanwhile, because that renewal lets the node keep working.
     */
    List<RowChange> claim(ClusterEntry next, Duration timeout) {
        List<RowChange> changes = new ArrayList<>(delete(this::isLeftBehind));
        changes.add(put(next));
        LogHead head = view.headOf(view.cluster().orElse(next));
        if (head.revision() != RowChange.ABSENT || QuorumChoice.own(context) != QuorumSetting.INSTANCES) {
            // Reset the log head, which revokes the database's vote in the previous epoch. The stored log stays until
            // this node has replaced it.
            var claimed = new LogHead(
                    LogHead.newRevision(random),
                    next.clusterId(),
                    next.epoch(),
                    0,
                    Optional.empty(),
                    head.lastBlock(),
                    head.log());
            changes.add(RowChange.put(head.revision(), LogCodec.rowOf(claimed)));
        }
        changes.add(
                put(entry(timeout, true, new InstanceEntry.Progress(next.epoch().number(), true, 0, 0))));
        return changes;
    }

    private boolean isLeftBehind(InstanceEntry entry) {
        return view.isGone(entry.node()) || view.isPowerless(entry.node());
    }

    private List<RowChange> delete(Predicate<InstanceEntry> which) {
        return view.instances()
                .filter(entry -> !entry.node().equals(context.self()) && which.test(entry))
                .flatMap(entry -> view.rowOf(entry.node()).stream())
                .map(RowChange::delete)
                .toList();
    }

    private RowChange put(InstanceEntry entry) {
        return put(
                InstanceEntry.keyOf(entry.node()),
                view.rowOf(entry.node()).map(DiscoveryRow::revision).orElse(RowChange.ABSENT),
                entry.content());
    }

    private RowChange put(ClusterEntry cluster) {
        return put(ClusterEntry.KEY, view.clusterRevision(), cluster.content());
    }

    private RowChange put(String key, long expectedRevision, String content) {
        return RowChange.put(expectedRevision, new DiscoveryRow(key, LogHead.newRevision(random), content));
    }
}
