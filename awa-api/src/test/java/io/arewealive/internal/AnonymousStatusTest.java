package io.arewealive.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.health.HealthState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnonymousStatusTest {

    private static final NodeStatus SICK =
            Statuses.withHealth(Statuses.node("db-1", NodeState.ONLINE, ""), HealthState.DOWN, "1.4.2", "queue");

    @Test
    void keepsOnlyTheExceptionClassOfAHealthCheck() {
        String text = "java.io.IOException: customer 4711";
        var problem = new Problem(
                ProblemCode.HEALTH_CHECK_FAILED, Severity.WARNING, "health check queue", "down on db-1: " + text, "");
        ClusterStatus shown = AnonymousStatus.of(Statuses.cluster(List.of(SICK), problem)
                .with(
                        Section.HEALTH_CHECKS,
                        List.of(
                                Examples.queueDown("db-1", Severity.WARNING, text),
                                Examples.queueDown("db-2", Severity.INFO, "customer 4711"))));

        assertEquals(
                "down on db-1: java.io.IOException", shown.problems().get(0).message());
        assertEquals(
                List.of("java.io.IOException", "details require a login"),
                shown.sections().of(Section.HEALTH_CHECKS).stream()
                        .map(HealthCheckStatus::text)
                        .toList());
    }

    @Test
    void hidesTagValuesButNotHealthAndRelease() {
        NodeInfo shown = AnonymousStatus.of(Statuses.cluster(List.of(SICK)))
                .nodes()
                .get(0)
                .info();

        assertEquals(Map.of("http", "details require a login"), shown.tags());
        assertEquals(List.of("queue"), shown.failingChecks());
        assertEquals(Optional.of("1.4.2"), shown.release());
    }
}
