package io.arewealive.standalone.elsewhere;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteStatusTest {

    private static final NodeStatus DB_1 = Statuses.node("db-1", NodeState.ONLINE, "");
    private static final NodeStatus DB_2 = Statuses.node("db-2", NodeState.ONLINE, "");
    private static final Problem LOST = new Problem(ProblemCode.UNKNOWN, Severity.CRITICAL, "db-9", "offline", "");
    private static final Problem KNOWN =
            new Problem(ProblemCode.UNKNOWN, Severity.INFO, "cluster", "the loss of …", "");

    @Test
    void ordersLocalServerProblemBySeverity() {
        ClusterStatus marked = RemoteStatus.of(
                Statuses.cluster(List.of(DB_1, DB_2), LOST, KNOWN), "db-2", "db-1 at a:1", "awa server");

        assertEquals(
                List.of("db-9", "db-2", "cluster"),
                marked.problems().stream().map(Problem::subject).toList());
        assertTrue(marked.problems().get(1).message().endsWith("db-1 at a:1 reports this status"));
    }

    @Test
    void warnsOfLocalServerWhenOthersAreHealthy() {
        ClusterStatus marked =
                RemoteStatus.of(Statuses.cluster(List.of(DB_1, DB_2)), "db-2", "db-1 at a:1", "awa server");

        assertEquals(Health.WARNING, Health.of(marked));
        assertEquals(marked.nodes(), List.of(DB_1, DB_2));
    }

    @Test
    void saysWhereRemediesWork() {
        ClusterStatus seen = Statuses.cluster(
                List.of(DB_1, DB_2),
                new Problem(
                        ProblemCode.UNKNOWN, Severity.WARNING, "db-2", "left", "delete it with: awa node delete db-2"),
                new Problem(
                        ProblemCode.UNKNOWN,
                        Severity.INFO,
                        "cluster",
                        "the loss of …",
                        "add a witness: awa server --witness --join a:1"));

        assertEquals(
                List.of(
                        "delete it with: awa node delete db-2 (run the command on " + seen.viewer() + ", not here)",
                        "add a witness: awa server --witness --join a:1"),
                RemoteStatus.of(seen, "db-2", "db-1 at a:1", "systemctl start awa").problems().stream()
                        .skip(1)
                        .map(Problem::remedy)
                        .toList());
    }

    @Test
    void ignoresLocalServerInMaintenance() {
        ClusterStatus seen = Statuses.cluster(List.of(DB_1, Statuses.inMaintenance(DB_2, false)));

        assertEquals(Health.OK, Health.of(RemoteStatus.of(seen, "db-2", "db-1 at a:1", "awa server")));
    }
}
