package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.config.Setting;
import io.arewealive.testkit.Ports;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

@Tag("smoke")
class AutoConfigurationIT {

    @AutoClose
    private final Applications applications = new Applications();

    static class Database {
        @Bean
        DataSource dataSource() {
            var database = new JDBCDataSource();
            database.setUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());
            return database;
        }
    }

    static class Customizer implements AwaBuilderCustomizer {
        @Override
        public void customize(AwaBuilder builder) {
            builder.name("customized");
        }
    }

    static class OwnNode {
        @Bean
        Awa ownNode() {
            return Awa.builder()
                    .name("own")
                    .port(Ports.free())
                    .set("awa.data", "memory")
                    .first()
                    .start();
        }
    }

    static class Report {
        @ClusterScheduled(name = "${tenant}-report", cron = "* * * * * *")
        public void write() {
            throw new IllegalStateException("planted");
        }
    }

    @Test
    void metricsOfAJobHaveItsResolvedName() {
        var context = applications.start(List.of(Report.class), "awa.first=true", "tenant=north");
        var registry = new SimpleMeterRegistry();
        context.getBean(MeterBinder.class).bindTo(registry);

        var failing =
                registry.get("awa.job.failing").tag("name", "north-report").gauge();

        awaiting().until(() -> failing.value() == 1);
    }

    @Test
    void namesClusterAfterApplicationAndAppliesCustomizers() {
        var context = applications.start(
                List.of(Customizer.class), "awa.first=true", "spring.application.name=Order Service");

        assertEquals("Order-Service", setting(context, "awa.cluster"));
        assertEquals("customized", setting(context, "awa.node.name"));
    }

    @Test
    void clusterNameKeepsWhatTellsApplicationsApart() {
        String name = "Shop_v1.2-" + "x".repeat(54);
        assertEquals(
                name,
                setting(
                        applications.start(List.of(), "awa.first=true", "spring.application.name=(" + name + "y)"),
                        "awa.cluster"));
    }

    @Test
    void propertyOverridesTheNameOfTheApplication() {
        var context =
                applications.start(List.of(), "awa.first=true", "spring.application.name=shop", "awa.cluster=orders");
        assertEquals("orders", setting(context, "awa.cluster"));
    }

    @Test
    void misspelledSwitchStopsTheStartInsteadOfTheJobs() {
        assertThrows(RuntimeException.class, () -> applications.start(List.of(), "awa.first=true", "awa.enabled=ture"));
    }

    @Test
    void usesNodeOfApplication() {
        var context = applications.start(List.of(OwnNode.class), "management.health.awa.enabled=false");

        assertEquals("own", setting(context, "awa.node.name"));
        assertFalse(context.containsBean("awaHealthIndicator"));
    }

    @ParameterizedTest
    @CsvSource({
        "awa.cluster=orders, true, none",
        "awa.discovery=database, true, none",
        "awa.first=false, true, none",
        "awa.enabled=true, true, none",
        "awa.first=true, false, none",
        "awa.join=127.0.0.1:PORT, false, none",
        "awa.first=OFF, true, none",
        "awa.discovery=Database, true, none",
        "awa.first=true awa.tie-breaker=datasource, false, none",
        "awa.first=true awa.store=datasource, false, datasource"
    })
    void usesDataSourceOnlyForWhatIsConfigured(String properties, boolean discovers, String store) {
        var context = applications.start(
                List.of(Database.class),
                properties.replace("PORT", Integer.toString(Ports.free())).split(" "));

        assertEquals(discovers, setting(context, "awa.discovery").equals("database"));
        assertEquals(store, setting(context, "awa.store"));
        assertEquals(List.of("awa"), List.of(context.getBeanFactory().getDependentBeans("dataSource")));
    }

    @ParameterizedTest
    @CsvSource({
        "awa.node.prot=1, the nearest setting is awa.node.port",
        "awa.discovery=database, requires a DataSource bean",
        "awa.cluster=orders, Define one DataSource"
    })
    void explainsFailedStart(String property, String expected) {
        var failure = assertThrows(RuntimeException.class, () -> applications.start(List.of(), property));

        FailureAnalysis analysis = new AwaFailureAnalyzer().analyze(failure);
        String text = analysis.getDescription() + analysis.getAction();
        assertTrue(text.contains(expected), text);
    }

    @ParameterizedTest
    @CsvSource({"wrong, the password is incorrect", "'', no password is set"})
    void explainsUnusableKeystore(String password, String reason, @TempDir Path directory) throws Exception {
        Path file = Files.createTempFile(directory, "cluster", ".p12"); // private, as key files must be
        var keystore = KeyStore.getInstance("PKCS12");
        keystore.load(null, null);
        try (OutputStream out = Files.newOutputStream(file)) {
            keystore.store(out, "correct".toCharArray());
        }
        var failure = assertThrows(
                RuntimeException.class,
                () -> applications.start(
                        List.of(),
                        "awa.first=true",
                        "awa.security.keystore=" + file,
                        "awa.security.keystore-password=" + password));

        FailureAnalysis analysis = new AwaFailureAnalyzer().analyze(failure);
        assertTrue(
                analysis.getDescription().contains("(" + reason + "); check awa.security.keystore-password"),
                analysis::getDescription);
        assertEquals("Resolve this problem, and start the application again.", analysis.getAction());
    }

    @Test
    void reportsQuorumAndRefusalAsHealthAndMetrics() {
        int port = Ports.free();
        var member = applications.start(List.of(), "awa.join=127.0.0.1:" + port);
        var registry = new SimpleMeterRegistry();
        member.getBean(MeterBinder.class).bindTo(registry);
        assertEquals("UNKNOWN", health(member));
        awaiting()
                .until(
                        () -> member.getBean(HealthIndicator.class)
                                .health()
                                .getDetails()
                                .toString(),
                        details -> details.contains("problems=[web-1: this node"));
        assertEquals(0, registry.get("awa.quorum").gauge().value());
        assertEquals(1, registry.get("awa.idle").tag("cluster", "awa").gauge().value());
        assertTrue(member.getBean(HealthIndicator.class).health().getDetails().containsKey("idle"));

        var first = applications.start(List.of(), "awa.first=true", "awa.node.port=" + port);
        member.getBean(Awa.class).failover().leadership("import");
        awaiting().untilAsserted(() -> {
            assertEquals("UP", health(member));
            assertEquals(1, registry.get("awa.quorum").gauge().value());
            assertEquals(1, registry.get("awa.leaderships.held").gauge().value());
            assertEquals(
                    2, registry.get("awa.nodes").tag("state", "online").gauge().value());
        });

        var sameName = applications.start(List.of(), Applications.joining(first), "awa.node.name=web-1");
        awaiting().until(() -> health(sameName), "DOWN"::equals);
    }

    private static String health(ConfigurableApplicationContext context) {
        return context.getBean(HealthIndicator.class).health().getStatus().getCode();
    }

    private static String setting(ConfigurableApplicationContext context, String key) {
        return context.getBean(Awa.class).settings().effective().stream()
                .filter(setting -> setting.key().equals(key))
                .map(Setting::value)
                .findFirst()
                .orElse("");
    }

    @WebEndpoint(id = "awa")
    static class OwnEndpoint {}

    @Test
    void endpointOfTheApplicationKeepsItsId() {
        assertFalse(
                applications.start(List.of(OwnEndpoint.class), "awa.first=true").containsBean("awaEndpoint"));
        assertTrue(applications.start(List.of(), "awa.first=true").containsBean("awaEndpoint"));
    }
}
