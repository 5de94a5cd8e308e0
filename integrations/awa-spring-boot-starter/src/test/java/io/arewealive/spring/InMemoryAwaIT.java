package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.test.InMemoryAwa;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.context.annotation.Bean;

class InMemoryAwaIT {

    @AutoClose
    private final Applications applications = new Applications();

    static class InMemoryNode {
        @Bean
        InMemoryAwa awa() {
            return new InMemoryAwa();
        }
    }

    static class Work {
        private final List<String> log = new CopyOnWriteArrayList<>();

        @ClusterScheduled(name = "report", cron = "0 0 2 * * *")
        void report(Instant due) {
            log.add("report " + due);
        }

        @LeaderOnly
        void poll() {
            log.add("poll");
        }

        @WhileLeader("import")
        void consume() throws InterruptedException {
            log.add("import begins");
            try {
                new CountDownLatch(1).await();
            } finally {
                log.add("import ends");
            }
        }

        List<String> log() {
            return log;
        }
    }

    @Test
    void annotationsHealthAndMetricsFollowInMemoryNode() {
        var context = applications.start(List.of(InMemoryNode.class, Work.class));
        var awa = (InMemoryAwa) context.getBean(Awa.class);
        Work work = context.getBean(Work.class);
        HealthIndicator health = context.getBean(HealthIndicator.class);
        var registry = new SimpleMeterRegistry();
        context.getBean(MeterBinder.class).bindTo(registry);
        awaiting().until(() -> work.log().contains("import begins"));
        assertEquals("UP", health.health().getStatus().getCode());
        assertEquals(2, registry.get("awa.leaderships.held").gauge().value());

        awa.advanceClock(Duration.ofDays(1));
        work.poll();
        awa.loseLeadership("application");
        work.poll();
        awa.loseQuorum();

        assertEquals(List.of("import begins", "report 2026-01-01T02:00:00Z", "poll", "import ends"), work.log());
        assertEquals("UNKNOWN", health.health().getStatus().getCode());
        awaiting().until(() -> registry.get("awa.quorum").gauge().value() == 0); // gauges share a recent status
        assertEquals(
                1, registry.get("awa.problem").tag("code", "no-quorum").gauge().value());
        assertEquals(
                3,
                registry.get("awa.problem.severity")
                        .tag("code", "no-quorum")
                        .gauge()
                        .value());
    }
}
