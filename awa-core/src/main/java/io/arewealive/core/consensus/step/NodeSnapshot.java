package io.arewealive.core.consensus.step;

import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.event.Event;
import io.arewealive.log.LogStatus;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that the loop publishes to all other threads. Immutable, except for the view of the key-value store.
 *
 * @param status the cluster as observed by this node
 * @param lostInstances the rows of the lost instances that the status reports, although they are no longer in the node
 *     table. Only views may use them
 * @param table the node table
 * @param settings the cluster-wide settings that are not the default
 * @param joined whether this node is in the node table and up to date
 * @param refusal why the cluster refused to admit this node; empty if it did not refuse
 * @param clusterEvents the latest cluster events, in ascending order
 * @param lastLocalEvent the number of the latest local event
 * @param keys the key-value store
 * @param log the replicated log
 * @param packageHosts the last known incarnations of the other nodes that are set up to run failover packages
 * @param longLease the extended lease duration, if this node uses it instead of the configured duration
 * @param isReportedByCluster whether active instances that this node cannot reach raise an alert about this node
 * @param publishedNanos the time of the status by the monotonic clock
 */
public record NodeSnapshot(
        ClusterStatus status,
        List<NodeStatus> lostInstances,
        TableView table,
        Map<String, String> settings,
        boolean joined,
        Optional<String> refusal,
        List<Event> clusterEvents,
        long lastLocalEvent,
        Keys keys,
        LogSummary log,
        Map<NodeId, Long> packageHosts,
        Optional<Duration> longLease,
        boolean isReportedByCluster,
        long publishedNanos) {

    /**
     * A summary of the replicated log.
     *
     * @param status the log status, without the figures that only the log files can provide
     * @param votersMax the maximum number of voters
     * @param promoteWithin the maximum number of entries that a node may be behind when it becomes a voter
     */
    public record LogSummary(LogStatus status, int votersMax, int promoteWithin) {}

    /**
     * The key-value store.
     *
     * @param view a live view, which continues to change
     * @param maxBytes maximum size of the store
     * @param freshness when this node was last known to be up to date
     */
    public record Keys(KvView view, long maxBytes, Freshness freshness) {}

    /** Copies the collections. */
    public NodeSnapshot {
        lostInstances = List.copyOf(lostInstances);
        settings = Map.copyOf(settings);
        clusterEvents = List.copyOf(clusterEvents);
        packageHosts = Map.copyOf(packageHosts);
    }

    /** Returns the number of the latest cluster event; 0 if there is none. */
    public long lastClusterEvent() {
        return clusterEvents.isEmpty()
                ? 0
                : clusterEvents.get(clusterEvents.size() - 1).number();
    }
}
