package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.test.InMemoryAwa;
import io.arewealive.testkit.Statuses;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AwaMetricsTest {

    @AutoClose
    private final InMemoryAwa awa = new InMemoryAwa();

    private static double gauge(Awa node, String name, String... tags) {
        var registry = new SimpleMeterRegistry();
        new AwaMetrics(new RecentStatus(() -> node), () -> List.of("good", "bad")).bindTo(registry);
        return registry.get(name).tags(tags).gauge().value();
    }

    @Test
    void eachJobHasItsOwnValues() {
        awa.schedule("good", Schedule.every(Duration.ofDays(1)), due -> {});
        awa.schedule("bad", Schedule.every(Duration.ofDays(1)), due -> {
            throw new IllegalStateException("planted");
        });
        awa.advanceClock(Duration.ofDays(1));

        assertEquals(0, gauge(awa, "awa.job.failing", "name", "good"));
        assertEquals(1, gauge(awa, "awa.job.failing", "name", "bad"));
        assertEquals(1, gauge(awa, "awa.jobs.failed"));
        assertEquals(1, gauge(awa, "awa.jobs", "state", "failed"));
        assertEquals(0, gauge(awa, "awa.jobs", "state", "paused"));
        assertEquals(0, gauge(awa, "awa.idle"));
        assertEquals(awa.clock().instant().getEpochSecond(), (long)
                gauge(awa, "awa.job.last.success.timestamp", "name", "good"));
        assertEquals(Double.NaN, gauge(awa, "awa.job.last.success.timestamp", "name", "bad"));
    }

    @Test
    void leadershipOfAnotherInstanceIsNotHeld() {
        awa.leadership("import");
        awa.loseLeadership("import");
        assertEquals(0, gauge(awa, "awa.leaderships.held"));
    }

    @Test
    void problemsAndNodesAreCountedByTheirTagsAndLeaveTheInstanceHealthy() {
        ClusterStatus status = Statuses.cluster(
                List.of(
                        Statuses.node("db-1", NodeState.ONLINE, ""),
                        Statuses.node("db-2", NodeState.OFFLINE, ""),
                        Statuses.node("db-3", NodeState.OFFLINE, "")),
                new Problem(ProblemCode.NODE_OFFLINE, Severity.INFO, "db-2", "", ""),
                new Problem(ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "db-3", "", ""),
                new Problem(ProblemCode.MAINTENANCE, Severity.INFO, "db-2", "", ""),
                new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "bad", "", ""));
        var node = (Awa) Proxy.newProxyInstance(
                Awa.class.getClassLoader(),
                new Class<?>[] {Awa.class},
                (proxy, method, arguments) ->
                        method.getName().equals("status") ? status : method.invoke(awa, arguments));

        assertEquals(2, gauge(node, "awa.voters"));
        assertEquals(2, gauge(node, "awa.nodes", "state", "offline"));
        assertEquals(2, gauge(node, "awa.problem", "code", "node-offline"));
        assertEquals(1, gauge(node, "awa.problems", "severity", "warning"));
        assertEquals(
                List.of(0.0, 1.0, 2.0, 3.0),
                Stream.of("no-quorum", "maintenance", "job-failed", "node-offline")
                        .map(code -> gauge(node, "awa.problem.severity", "code", code))
                        .toList());
        assertEquals("UP", NodeHealth.of(node, false).status());
        assertEquals(1, NodeHealth.of(node, false).details().get("online"));
    }
}
