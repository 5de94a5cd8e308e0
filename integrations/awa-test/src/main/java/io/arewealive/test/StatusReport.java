package io.arewealive.test;

import io.arewealive.core.consensus.health.ClusterHealth;
import io.arewealive.internal.show.Masking;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Builds the status of an in-memory node, which appears as a single-node cluster without a port. Callers must hold the
 * node's monitor.
 */
record StatusReport(NodeContext node, NodeId id, Instant start, InMemoryHealth health) {

    /** Returns the status with the results of the health checks, but without the other sections. */
    ClusterStatus create() {
        boolean quorum = node.hasQuorum();
        NodeStatus own = ownStatus();
        ClusterHealth results = health.evaluate(own);
        var status = new ClusterStatus(
                "test",
                node.clock.instant(),
                InMemoryAwa.NODE,
                id,
                1,
                ChangeHash.EMPTY,
                quorum,
                quorum,
                quorum ? Optional.of(InMemoryAwa.NODE) : Optional.empty(),
                1,
                1,
                List.of(InMemoryAwa.NODE),
                "loopback",
                List.of(own.with(results.infos().get(0))),
                problems(results),
                Sections.EMPTY);
        return status.with(Section.HEALTH_CHECKS, results.rows());
    }

    private NodeStatus ownStatus() {
        Instant now = node.clock.instant();
        return new NodeStatus(
                id,
                InMemoryAwa.NODE,
                "127.0.0.1",
                0,
                node.isClosed() ? NodeState.LEFT : NodeState.ONLINE,
                node.hasQuorum() ? Role.LEADER : Role.VOTER,
                Lifetime.EPHEMERAL,
                OptionalLong.of(1),
                OptionalLong.of(0),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                Optional.of(now),
                start,
                OptionalLong.of(Duration.between(start, now).toSeconds()),
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }

    private List<Problem> problems(ClusterHealth results) {
        List<Problem> problems = new ArrayList<>();
        if (!node.hasQuorum() && !node.isClosed()) {
            problems.add(new Problem(
                    ProblemCode.NO_QUORUM,
                    Severity.CRITICAL,
                    "cluster",
                    "no quorum: " + InMemoryAwa.NO_QUORUM,
                    "call regainQuorum()"));
        }
        for (Throwable failure : node.failures()) {
            problems.add(new Problem(
                    ProblemCode.THREAD_FAILED,
                    Severity.WARNING,
                    InMemoryAwa.NODE,
                    "a task, job or listener failed: " + Masking.CREDENTIALS.apply(failure.toString()),
                    "see failures()"));
        }
        problems.addAll(results.problems());
        return problems;
    }
}
