package io.arewealive.core.node.deferred;

import io.arewealive.StartException;
import io.arewealive.core.health.HealthChecks;
import io.arewealive.core.health.OwnDescription;
import io.arewealive.core.node.api.EmptyStatus;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a node before it starts, and the parts that already work.
 *
 * @param security how the connections will be protected, as the status shows it
 */
public record UnstartedNode(
        String cluster,
        String name,
        NodeId id,
        String security,
        Optional<Path> dataDirectory,
        InstantSource clock,
        OwnDescription description,
        HealthChecks checks) {

    ClusterStatus status(Optional<StartException> failure) {
        List<Problem> problems = failure.stream()
                .map(cause -> new Problem(
                        ProblemCode.NODE_FAILED,
                        Severity.CRITICAL,
                        name,
                        "this node cannot start: " + cause.getMessage(),
                        "remove the cause, and restart the application"))
                .toList();
        return EmptyStatus.of(cluster, name, id, security, clock.instant(), problems);
    }

    LocalState localState(LocalState.Phase phase) {
        return new LocalState(phase, Duration.ZERO, Optional.empty(), dataDirectory);
    }
}
