package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.hsqldb.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service with its own Hibernate, HikariCP, Logback and Actuator, with Spring Boot 3.5, 4.0 and the newest release. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class HostApplicationIT {

    private static final String BOOT_3 = "3.5.16";
    private static final String BOOT_4 = "4.0.10";
    private static final String NEWEST = "4.2.0";
    private static final String SECURED = "secured";
    private static final String EXPOSURE = "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE";
    private static final String RUN_JOB = "awa/jobs/report/run";
    private static final String OPERATOR =
            "Basic " + Base64.getEncoder().encodeToString("user:secret".getBytes(StandardCharsets.UTF_8));
    private static final Map<String, Path> JARS = new HashMap<>();

    private final List<Process> processes = new ArrayList<>();
    private final Server database = new Server();

    @TempDir
    Path home;

    private record Instance(Process process, Path log, int httpPort) {

        String actuator(String path) throws IOException {
            return get("/actuator/" + path);
        }

        String get(String path) throws IOException {
            try (var response =
                    URI.create("http://127.0.0.1:" + httpPort + path).toURL().openStream()) {
                return new String(response.readAllBytes(), StandardCharsets.UTF_8);
            }
        }

        int statusOf(String method, String path) throws IOException {
            var connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + httpPort + "/actuator/" + path)
                    .toURL()
                    .openConnection();
            connection.setRequestMethod(method);
            connection.setRequestProperty("Accept", "*/*"); // as curl does; a browser is sent to the login page
            connection.setRequestProperty("Authorization", OPERATOR); // ignored without Spring Security
            return connection.getResponseCode();
        }

        void awaitHealth(String text) {
            awaiting()
                    .atMost(Duration.ofMinutes(3))
                    .failFast(() -> assertTrue(process.isAlive(), Files.readString(log)))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> actuator("health"), health -> health.contains(text));
        }

        void awaitJob() {
            awaiting()
                    .atMost(Duration.ofMinutes(3))
                    .failFast(() -> assertTrue(process.isAlive(), Files.readString(log)))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> statusOf("GET", "awa/jobs/report") == 200);
        }

        String awaitExit() throws IOException, InterruptedException {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES));
            return Files.readString(log);
        }
    }

    @BeforeAll
    static void build(@TempDir Path projects) throws Exception {
        for (String version : List.of(BOOT_3, BOOT_4, NEWEST)) {
            JARS.put(version, new HostBuild(projects).jar(version));
        }
        JARS.put(SECURED, new HostBuild(projects.resolve(SECURED)).securedJar(NEWEST));
    }

    @BeforeEach
    void startDatabase() throws SQLException {
        database.setLogWriter(null);
        database.setAddress("127.0.0.1");
        database.setPort(Ports.free());
        database.setDatabaseName(0, "shop");
        database.setDatabasePath(0, "mem:" + UUID.randomUUID());
        database.start();
        try (var connection = DriverManager.getConnection(url(), "SA", "");
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE note (id BIGINT IDENTITY, content VARCHAR(255))");
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        database.shutdown();
    }

    @Test
    void listedInstancesLeaveDatabaseUntouched() throws Exception {
        String port = Integer.toString(Ports.free());

        handOver(NEWEST, Map.of("AWA_FIRST", "true", "AWA_NODE_PORT", port), Map.of("AWA_JOIN", "127.0.0.1:" + port));

        assertEquals(List.of("NOTE"), tables());
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_4, NEWEST})
    void instancesFindEachOtherThroughDataSource(String version) throws Exception {
        handOver(version, Map.of(), Map.of());

        assertFalse(tables().contains("AWA_EVENTS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4, NEWEST})
    void explainsInvalidVariable(String version) throws Exception {
        String log = start(version, "invalid", Map.of("AWA_LEASE", "soon")).awaitExit();

        assertTrue(log.contains("The configuration of AWA is invalid:\n\nawa.lease (environment AWA_LEASE)"), log);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4, NEWEST})
    void endpointChangesNothingUnlessAllowed(String version) throws Exception {
        Instance reading = start(version, "reading", Map.of(EXPOSURE, "*"));
        Instance writing =
                start(version, "writing", Map.of(EXPOSURE, "*", "MANAGEMENT_ENDPOINT_AWA_ACCESS", "unrestricted"));
        reading.awaitHealth("\"online\":2");
        writing.awaitHealth("\"report\":");

        assertEquals(404, reading.statusOf("POST", RUN_JOB));
        assertEquals(200, writing.statusOf("POST", RUN_JOB));

        awaiting().until(() -> reading.actuator("awa/jobs/report").contains("\"outcome\":\"done\""));
        assertEquals(
                1, query("SELECT id FROM note WHERE content LIKE 'report%'").size());
        assertEquals("{\"locks\":[]}", reading.actuator("awa/locks"));
    }

    @ParameterizedTest
    @CsvSource({
        BOOT_3 + ", MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT=true, 200",
        NEWEST + ", MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT=true, 200",
        NEWEST + ", MANAGEMENT_ENDPOINTS_ACCESS_DEFAULT=unrestricted, 200",
        NEWEST + ", MANAGEMENT_ENDPOINTS_ACCESS_DEFAULT=unrestricted MANAGEMENT_ENDPOINT_AWA_ACCESS=read-only, 404"
    })
    void globalPropertiesOfActuatorMakeEndpointWritable(String version, String settings, int status) throws Exception {
        Map<String, String> variables = new HashMap<>(Map.of(EXPOSURE, "*"));
        for (String setting : settings.split(" ", -1)) {
            variables.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        Instance instance = start(version, "global", variables);
        instance.awaitJob();

        assertEquals(status, instance.statusOf("POST", RUN_JOB));
    }

    @ParameterizedTest
    @CsvSource({"default, 401", "exempt, 200"})
    void springSecurityRejectsPostWithoutCsrfToken(String profile, int status) throws Exception {
        Instance instance = start(
                SECURED,
                "secured",
                Map.of(
                        EXPOSURE,
                        "*",
                        "MANAGEMENT_ENDPOINT_AWA_ACCESS",
                        "unrestricted",
                        "SPRING_SECURITY_USER_PASSWORD",
                        "secret",
                        "SPRING_PROFILES_ACTIVE",
                        profile));
        instance.awaitJob();

        assertEquals(status, instance.statusOf("POST", RUN_JOB));
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, NEWEST})
    void readinessWaitsForFirstJoin(String version) throws Exception {
        String port = Integer.toString(Ports.free());
        Instance joining = start(
                version,
                "joining",
                Map.of(
                        "AWA_JOIN", "127.0.0.1:" + port,
                        "MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED", "true",
                        "MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE", "readinessState,awa,awaJoin",
                        "MANAGEMENT_HEALTH_AWAJOIN_ENABLED", "true"));
        awaiting()
                .atMost(Duration.ofMinutes(3))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> joining.statusOf("GET", "health/readinessState") == 200);
        assertEquals(503, joining.statusOf("GET", "health/readiness"));

        start(version, "first", Map.of("AWA_FIRST", "true", "AWA_NODE_PORT", port));

        awaiting().atMost(Duration.ofMinutes(3)).until(() -> joining.statusOf("GET", "health/readiness") == 200);
    }

    @ParameterizedTest
    @CsvSource({
        BOOT_3 + ", org.springframework.boot.actuate.health",
        BOOT_4 + ", org.springframework.boot.health.contributor",
        NEWEST + ", org.springframework.boot.health.contributor"
    })
    void essentialReactiveContributorTakesOneInstanceOutOfService(String version, String healthPackage)
            throws Exception {
        String build = "queue-" + version;
        String source = HostBuild.source("QueueShop.java").replace("@health-package@", healthPackage);
        String reactor =
                "<dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId></dependency>";
        JARS.put(build, new HostBuild(home.resolve("projects")).jar(version, source, reactor));
        Map<String, String> variables = Map.of(
                EXPOSURE,
                "health,awa",
                "SERVER_ADDRESS",
                "127.0.0.1",
                "SPRING_APPLICATION_NAME",
                "shop",
                "SPRING_DATASOURCE_USERNAME",
                "SA",
                "MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED",
                "true",
                "MANAGEMENT_HEALTH_AWA_IMPORT_ESSENTIAL",
                "queue");
        Instance healthy = start(build, "healthy", variables);
        Instance sick = start(build, "sick", variables);
        var patiently = awaiting()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class);
        patiently.until(() -> healthy.actuator("awa/nodes").contains("http://127.0.0.1:" + sick.httpPort()));
        assertTrue(healthy.actuator("awa/nodes").contains("\"release\":\"1\""));

        Path broken = Files.createFile(home.resolve("sick.broken"));
        patiently.until(() -> sick.statusOf("GET", "health/readiness") == 503);
        patiently.until(() -> healthy.actuator("awa/problems").contains("down on sick"));
        assertEquals(200, sick.statusOf("GET", "health/liveness"));
        assertEquals(200, healthy.statusOf("GET", "health/readiness"));

        Files.delete(broken);
        patiently.until(() -> sick.statusOf("GET", "health/readiness") == 200);
    }

    @Test
    void bomManagesOnlyArtifactsOfAwa() throws IOException {
        String bom = Files.readString(Path.of("../awa-bom/target/bom.xml"));

        assertFalse(
                Pattern.compile("<parent>|<groupId>(?!io\\.arewealive<)")
                        .matcher(bom)
                        .find(),
                bom);
    }

    private void handOver(String newVersion, Map<String, String> oldVariables, Map<String, String> newVariables)
            throws Exception {
        Instance old = start(BOOT_3, "old", oldVariables);
        old.awaitHealth("\"application\":\"old\",\"inbox\":\"old\"");
        Instance next = start(newVersion, "new", newVariables);
        for (Instance instance : List.of(old, next)) {
            instance.awaitHealth("\"online\":2");
            instance.awaitHealth("\"db\":");
            assertEquals(404, instance.statusOf("GET", "awa"));
            assertTrue(instance.get("/awa").contains("2 of 2 online"));
            assertTrue(instance.actuator("metrics/awa.nodes?tag=state:online").contains("\"value\":2.0"));
            assertTrue(instance.actuator("metrics/hikaricp.connections.timeout").contains("\"value\":0.0"));
        }
        stopCleanly(old);
        awaiting().until(() -> notes("%new").size() == 2);
        stopCleanly(next);

        assertEquals(
                List.of("begin old", "end old", "begin new", "end new"),
                notes("%").stream().filter(note -> !note.startsWith("tick")).toList());
        assertEquals(List.of("tick old", "tick new"), notes("tick%"));
        assertEquals(
                List.of(),
                query(
                        "SELECT id FROM note WHERE content = 'tick old' AND id > (SELECT MIN(id) FROM note WHERE content = 'tick new')"));
    }

    private static void stopCleanly(Instance instance) throws Exception {
        instance.process().destroy();
        String log = instance.awaitExit();
        assertTrue(log.contains("shop|INFO|io.arewealive"), log);
        assertFalse(
                Pattern.compile("shop\\|ERROR|shop\\|WARN\\|(?!io\\.arewealive)|SLF4J|Exception")
                        .matcher(log)
                        .find(),
                log);
        assertTrue(log.lastIndexOf("|io.arewealive") < log.indexOf("Shutdown initiated"), log);
    }

    private Instance start(String version, String name, Map<String, String> variables) throws IOException {
        int httpPort = Ports.free();
        Path log = home.resolve(name + ".log");
        var builder = new ProcessBuilder(LoopbackOnly.confine(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        JARS.get(version).toString(),
                        "--server.port=" + httpPort,
                        "--spring.datasource.url=" + url())))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "AWA_NODE_NAME",
                        name,
                        "AWA_BIND",
                        "127.0.0.1",
                        "AWA_NODE_PORT",
                        Integer.toString(Ports.free()),
                        "AWA_LEASE",
                        "30s",
                        "AWA_UNRELATED",
                        "true",
                        "AWA_JMX_PORT",
                        "tcp://127.0.0.9:7091"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        processes.add(process);
        return new Instance(process, log, httpPort);
    }

    private List<String> notes(String pattern) throws SQLException {
        return query("SELECT content FROM note WHERE content LIKE '" + pattern + "' GROUP BY content ORDER BY MIN(id)");
    }

    private List<String> tables() throws SQLException {
        return query("SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'");
    }

    private List<String> query(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url(), "SA", "");
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    private String url() {
        return "jdbc:hsqldb:hsql://127.0.0.1:" + database.getPort() + "/shop";
    }
}
