package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Publishes the status snapshot that other threads read. Called from the node's loop only. */
public final class SnapshotPublisher implements MachinePart {

    /** The publication interval for changes that are not urgent. */
    private static final long INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * The maximum age of a published snapshot while nothing changes: readers must see that this node is still running.
     */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
    private final StatusBuilder statusBuilder;
    private final StatusRows rows;
    private final LeaseChoice leaseChoice;
    private long publishedNanos;

    public SnapshotPublisher(MachineContext context, StatusBuilder statusBuilder, LeaseChoice leaseChoice) {
        this.leaseChoice = leaseChoice;
        this.context = context;
        this.statusBuilder = statusBuilder;
        this.rows = new StatusRows(context, statusBuilder);
        this.publishedNanos = context.nanos() - MAX_AGE_NANOS;
    }

    @Override
    public long deferrableDeadlineNanos() {
        return publishedNanos + (context.changes().isPresent() ? INTERVAL_NANOS : MAX_AGE_NANOS);
    }

    public void tick() {
        if (!context.changes().isUrgent() && deferrableDeadlineNanos() - context.nanos() > 0) {
            return;
        }
        StatusRows.Result result = rows.update(context.changes());
        publishedNanos = context.nanos();
        context.changes().clear();
        context.outbox().emitFirst(new Effect.Publish(snapshot(result.status(), result.log())));
    }

    private NodeSnapshot snapshot(ClusterStatus status, NodeSnapshot.LogSummary log) {
        boolean joined = context.isSynced() && context.isInTable() && leaseChoice.hasChosen();
        return new NodeSnapshot(
                status,
                statusBuilder.lostRows(),
                context.state().table().view(),
                context.state().replicatedSettings().values(),
                joined,
                context.member().refusal(),
                context.state().events().all(),
                context.localEvents().last(),
                new NodeSnapshot.Keys(
                        context.state().kv(),
                        context.state().replicatedSettings().kvMaxBytes(),
                        context.freshness()),
                log,
                packageHosts(),
                leaseChoice.longLease(),
                context.discovery().isReportedByCluster(),
                publishedNanos);
    }

    private Map<NodeId, Long> packageHosts() {
        Map<NodeId, Long> hosts = new HashMap<>();
        if (context.setup().runsPackages()) { // only nodes that run failover packages need to know the package hosts
            context.peers()
                    .reports()
                    .forEach(report ->
                            report.facts().platform().packageHost().ifPresent(each -> hosts.put(report.node(), each)));
        }
        return hosts;
    }
}
