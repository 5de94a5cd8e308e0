package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthResult;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.test.InMemoryAwa;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.CompositeHealthContributor;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.AbstractEnvironment;

/** The health contributors, the release and the URL that the starter publishes. */
class ApplicationHealthIT {

    private static final List<Class<?>> IN_MEMORY = List.of(InMemoryAwaIT.InMemoryNode.class, Indicators.class);

    @AutoClose
    private final Applications applications = new Applications();

    static class Indicators {
        final AtomicInteger calls = new AtomicInteger();
        int callsBeforeReady = -1;

        @Bean
        HealthIndicator queueHealthIndicator() {
            return () -> {
                calls.incrementAndGet();
                return Health.down().withDetail("broker", "internal.test").build();
            };
        }

        @Bean
        CompositeHealthContributor db() {
            HealthIndicator up = () -> Health.up().build();
            HealthIndicator failing = () -> {
                throw new IllegalStateException("a detail");
            };
            return CompositeHealthContributor.fromMap(Map.of("orders", up, "old stock", failing));
        }

        @Bean
        ApplicationRunner runner() {
            return arguments -> callsBeforeReady = calls.get();
        }
    }

    static class ManyIndicators {
        @Bean
        CompositeHealthContributor caches() {
            HealthIndicator up = () -> Health.up().build();
            Map<String, HealthIndicator> members = IntStream.range(0, 70)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.toMap(Function.identity(), name -> up));
            return CompositeHealthContributor.fromMap(members);
        }

        @Bean
        ApplicationListener<ApplicationReadyEvent> ownCheck(Awa awa) {
            HealthCheck check = () -> HealthResult.down("own");
            return event -> awa.healthCheck("caches.0", check);
        }
    }

    @Test
    void publishesStatusWithoutDetailsEveryTenSecondsOnceReady() {
        var context = applications.start(IN_MEMORY);
        Indicators indicators = context.getBean(Indicators.class);

        assertEquals(
                List.of("db.old_stock DOWN java.lang.IllegalStateException", "db.orders UP", "queue DOWN"),
                checks(context));
        assertEquals(0, indicators.callsBeforeReady);
        context.getBean(InMemoryAwa.class).advanceClock(Duration.ofSeconds(29));
        assertEquals(3, indicators.calls.get());
    }

    @Test
    void propertiesExcludeContributorsMarkThemEssentialOrTurnTheImportOff() {
        var context = applications.start(
                IN_MEMORY, ImportRules.EXCLUDE + "=queue, db.old_stock", ImportRules.ESSENTIAL + "=db");

        assertEquals(List.of("db.orders UP essential"), checks(context));
        assertEquals(List.of(), checks(applications.start(IN_MEMORY, ImportRules.ENABLED + "=false")));
    }

    @Test
    void excessContributorsGiveWayToEssentialOnesAndToTheApplicationsOwnChecks() {
        var context = applications.start(
                List.of(InMemoryAwaIT.InMemoryNode.class, Indicators.class, ManyIndicators.class),
                ImportRules.ESSENTIAL + "=queue");

        List<String> checks = checks(context);
        assertEquals(64, checks.size());
        assertTrue(checks.containsAll(List.of("queue DOWN essential", "caches.0 DOWN own")), checks::toString);
    }

    @Test
    void noContributorIsCalledInTests() {
        var application =
                new SpringApplication(InMemoryAwaIT.InMemoryNode.class, Indicators.class, AwaAutoConfiguration.class);
        application.setEnvironment(new AbstractEnvironment() {});
        application.setRegisterShutdownHook(false);

        try (var context = application.run("--logging.level.root=off", "--spring.main.banner-mode=off")) {
            assertEquals(List.of(), checks(context));
            assertEquals(0, context.getBean(Indicators.class).calls.get());
        }
    }

    @Test
    void checksAndTagAreWithdrawnWhileStoppedAndAsSoonAsShutdownBegins() {
        var context = applications.start(IN_MEMORY, "local.server.port=8080");
        context.stop();
        assertEquals(List.of(), checks(context));
        context.start();
        assertEquals(3, checks(context).size());
        assertEquals(Map.of("http", "http://127.0.0.1:8080"), info(context).tags());

        List<String> atClose = new ArrayList<>();
        context.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent) {
                atClose.add(checks(context) + " " + info(context).tags());
            }
        });
        context.close();

        assertEquals(List.of("[] {}"), atClose);
    }

    @Test
    void instanceIsAPeerWithItsReleaseOnlyWhileItAcceptsTraffic() {
        var first = applications.start(List.of(), "awa.first=true", "spring.application.version=1.4.1");
        var second = applications.start(
                List.of(),
                Applications.joining(first),
                "local.server.port=8443",
                "server.ssl.bundle=web",
                "spring.application.version=1.4.1",
                "awa.node.release=1.4.2");
        Awa observer = first.getBean(Awa.class);

        awaiting().until(() -> !observer.peers("http").isEmpty());
        NodeInfo peer = observer.peers("http").get(0).info();
        assertEquals(Map.of("http", "https://127.0.0.1:8443"), peer.tags());
        assertEquals(Optional.of("1.4.2"), peer.release());
        assertEquals(Optional.of("1.4.1"), info(first).release());

        AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
        awaiting().until(() -> observer.peers("http").isEmpty());
        AvailabilityChangeEvent.publish(second, ReadinessState.ACCEPTING_TRAFFIC);
        awaiting().until(() -> !observer.peers("http").isEmpty());
    }

    @Test
    void configuredTagIsKept() {
        var context = applications.start(
                List.of(), "awa.first=true", "local.server.port=8080", "awa.node.tags.http=https://shop.test");
        Awa awa = context.getBean(Awa.class);

        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        awa.setTag("marker", "set");

        awaiting()
                .until(() -> OwnNode.of(awa)
                        .filter(own -> own.info().tags().containsKey("marker"))
                        .isPresent());
        assertEquals("https://shop.test", info(context).tags().get("http"));
        assertEquals(List.of(), awa.peers("http"), "an instance that refuses traffic is not ready");
    }

    @Test
    void urlBracketsIpv6AddressAndHonorsDisabledTls() {
        var context = applications.start(
                IN_MEMORY, "local.server.port=8080", "server.ssl.bundle=web", "server.ssl.enabled=false");

        assertEquals("http://[::1]:8080", new HttpTag(context.getBean(Awa.class), context.getEnvironment()).url("::1"));
    }

    @Test
    void applicationWithoutWebServerHasNoTag() {
        assertFalse(info(applications.start(IN_MEMORY)).tags().containsKey("http"));
    }

    private static NodeInfo info(ConfigurableApplicationContext context) {
        return OwnNode.of(context.getBean(Awa.class)).map(NodeStatus::info).orElse(NodeInfo.UNKNOWN);
    }

    private static List<String> checks(ConfigurableApplicationContext context) {
        return context.getBean(Awa.class).status().sections().of(Section.HEALTH_CHECKS).stream()
                .map(row -> (row.name() + " " + row.state() + " " + row.text()).strip()
                        + (row.essential() ? " essential" : ""))
                .toList();
    }
}
