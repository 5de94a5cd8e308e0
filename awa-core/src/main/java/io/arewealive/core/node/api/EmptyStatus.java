package io.arewealive.core.node.api;

import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Sections;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates the status of a node that knows nothing about its cluster yet. */
public final class EmptyStatus {

    private EmptyStatus() {}

    public static ClusterStatus of(
            String cluster, String name, NodeId id, String security, Instant now, List<Problem> problems) {
        return new ClusterStatus(
                cluster,
                now,
                name,
                id,
                0,
                ChangeHash.EMPTY,
                false,
                false,
                Optional.empty(),
                0,
                1,
                List.of(),
                security,
                List.of(),
                problems,
                Sections.EMPTY);
    }
}
