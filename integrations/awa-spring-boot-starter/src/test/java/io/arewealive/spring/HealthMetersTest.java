package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.health.HealthState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthMetersTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    private volatile ClusterStatus status = Statuses.cluster(
                    List.of(instance("web-1", HealthState.UP, "1.4.1"), instance("web-2", HealthState.DOWN, "1.4.2")))
            .with(
                    Section.HEALTH_CHECKS,
                    List.of(
                            queue("web-1", HealthState.UP, Severity.INFO),
                            queue("web-2", HealthState.DOWN, Severity.WARNING)));

    private static NodeStatus instance(String name, HealthState health, String release) {
        return Statuses.withHealth(Statuses.node(name, NodeState.ONLINE, ""), health, release);
    }

    private static HealthCheckStatus queue(String node, HealthState state, Severity severity) {
        return new HealthCheckStatus("queue", node, state, severity, true, Statuses.NOON, "");
    }

    @BeforeEach
    void bind() {
        var node = (Awa) Proxy.newProxyInstance(
                Awa.class.getClassLoader(), new Class<?>[] {Awa.class}, (proxy, method, arguments) -> status);
        new AwaMetrics(new RecentStatus(() -> node), List::of).bindTo(registry);
    }

    /** Reads the gauge that updates the meters, and lists the values of some tags for each series of a meter. */
    private List<String> scrape(String meter, String... tags) {
        assertTrue(registry.get("awa.health.checks").gauge().value() > 0);
        return registry.find(meter).tag("cluster", status.cluster()).gauges().stream()
                .filter(gauge -> gauge.value() == 1)
                .map(gauge -> Stream.of(tags).map(gauge.getId()::getTag).collect(Collectors.joining(" ")))
                .sorted()
                .toList();
    }

    private List<String> checks() {
        return scrape("awa.health.check.info", "name", "node", "state", "level");
    }

    @Test
    void tagsNameTheFailingCheckAndTheHealthAndReleaseOfEachNode() {
        assertEquals(List.of("queue web-1 up info", "queue web-2 down warning"), checks());
        assertEquals(List.of("web-1 up", "web-2 down"), scrape("awa.node.health.info", "node", "health"));
        assertEquals(List.of("web-1 1.4.1", "web-2 1.4.2"), scrape("awa.node.release.info", "node", "release"));
        assertEquals(2, registry.get("awa.health.checks").gauge().value());
    }

    @Test
    void seriesOfEarlierResultsAndOfRetiredInstancesDisappear() {
        assertEquals(2, checks().size());

        status = Statuses.cluster(List.of(
                        instance("web-2", HealthState.UP, "1.4.2"), Statuses.node("db-1", NodeState.ONLINE, "")))
                .with(Section.HEALTH_CHECKS, List.of(queue("web-2", HealthState.UP, Severity.INFO)));

        Applications.awaiting().until(this::checks, List.of("queue web-2 up info")::equals);
        assertEquals(List.of("db-1 unknown", "web-2 up"), scrape("awa.node.health.info", "node", "health"));
        assertEquals(List.of("web-2 1.4.2"), scrape("awa.node.release.info", "node", "release"));
    }
}
