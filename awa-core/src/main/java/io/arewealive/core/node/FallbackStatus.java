package io.arewealive.core.node;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.core.consensus.state.TooNewException;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.node.api.EmptyStatus;
import io.arewealive.log.LogStatus;
import io.arewealive.node.Node;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the snapshots that a node publishes before its loop has started and after its loop has failed. */
public final class FallbackStatus {

    private FallbackStatus() {}

    public static NodeSnapshot initial(String cluster, Node self, String security, Instant now) {
        return new NodeSnapshot(
                EmptyStatus.of(cluster, self.name(), self.id(), security, now, List.of()),
                List.of(),
                TableView.EMPTY,
                Map.of(),
                false,
                Optional.empty(),
                List.of(),
                0,
                new NodeSnapshot.Keys(new KvState(), 0, new Freshness()),
                new NodeSnapshot.LogSummary(LogStatus.nothing(self.name()), 0, 0),
                Map.of(),
                Optional.empty(),
                false,
                0);
    }

    /**
     * Returns a copy of the last snapshot that shows the node as not participating, and reports the failure as a
     * problem.
     */
    static NodeSnapshot failed(NodeSnapshot last, Throwable failure) {
        ClusterStatus s = last.status();
        boolean tooNew = failure instanceof TooNewException;
        var problem = new Problem(
                ProblemCode.NODE_FAILED,
                Severity.CRITICAL,
                s.viewer(),
                tooNew
                        ? "this node does not participate in the cluster: " + failure.getMessage()
                        : "this node's main loop has failed, so it no longer participates in the cluster: " + failure,
                tooNew
                        ? "stop it and start the newer version with the same data directory; no data is lost"
                        : "restart this node and report the error in its log; if it ran out of memory, increase its heap (-Xmx)");
        return new NodeSnapshot(
                new ClusterStatus(
                        s.cluster(),
                        s.takenAt(),
                        s.viewer(),
                        s.viewerId(),
                        s.version(),
                        s.hash(),
                        false,
                        false,
                        Optional.empty(),
                        s.term(),
                        s.epoch(),
                        s.voters(),
                        s.security(),
                        s.nodes(),
                        List.of(problem),
                        Sections.EMPTY),
                List.of(),
                last.table(),
                last.settings(),
                false,
                last.refusal(),
                last.clusterEvents(),
                last.lastLocalEvent(),
                last.keys(),
                last.log(),
                last.packageHosts(),
                Optional.empty(),
                false,
                last.publishedNanos());
    }
}
