package io.arewealive.spring;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Publishes the health checks, and the health and release of each node, with the names and tags that the shipped
 * Prometheus rules expect.
 *
 * <p>The tags of these meters change at runtime, and Micrometer has no callback before a scrape. Reading the gauge
 * {@code awa.health.checks} therefore updates them, which needs no thread.
 */
final class HealthMeters {

    private static final String NODE = "node";

    private final RecentStatus recent;
    private final MultiGauge checks;
    private final MultiGauge health;
    private final MultiGauge releases;

    private HealthMeters(RecentStatus recent, MeterRegistry registry, Tags cluster) {
        this.recent = recent;
        this.checks = MultiGauge.builder("awa.health.check.info")
                .description("Result of a health check on a node, and its severity, as tags")
                .tags(cluster)
                .register(registry);
        this.health = MultiGauge.builder("awa.node.health.info")
                .description("Worst result of the health checks of a node, as a tag")
                .tags(cluster)
                .register(registry);
        this.releases = MultiGauge.builder("awa.node.release.info")
                .description("Release of the application on a node, as a tag")
                .tags(cluster)
                .register(registry);
    }

    static void register(RecentStatus recent, MeterRegistry registry) {
        Tags cluster = Tags.of("cluster", recent.cluster());
        var meters = new HealthMeters(recent, registry, cluster);
        Gauge.builder("awa.health.checks", meters::updateAndCountChecks)
                .description("Results of health checks on all nodes")
                .tags(cluster)
                .register(registry);
    }

    private int updateAndCountChecks() {
        ClusterStatus status = recent.get();
        var results = status.sections().of(Section.HEALTH_CHECKS);
        update(
                checks,
                results.stream()
                        .map(each -> Tags.of("name", each.name())
                                .and(NODE, each.node())
                                .and("state", each.state().word())
                                .and("level", each.severity().word())));
        update(
                health,
                status.nodes().stream()
                        .map(node -> Tags.of(
                                NODE,
                                node.name(),
                                "health",
                                node.info().health().word())));
        update(
                releases,
                status.nodes().stream()
                        .flatMap(node -> node.info().release().stream()
                                .map(release -> Tags.of(NODE, node.name(), "release", release))));
        return results.size();
    }

    /** Synchronized, because concurrent updates of a {@code MultiGauge} can leave outdated series registered. */
    private synchronized void update(MultiGauge gauge, Stream<Tags> series) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        series.forEach(tags -> rows.add(MultiGauge.Row.of(tags, 1)));
        gauge.register(rows);
    }
}
