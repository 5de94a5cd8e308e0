package io.arewealive.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.JavaProgram;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds an application with Spring AOT, and starts it with other settings than it was built with. */
@Tag("long")
class AotIT {
    private static final String BOOT_3 = "3.5.16";
    private static final String BOOT_4 = "4.0.10";
    private static final String BUILT_DISABLED = "disabled";
    private static final String STARTED = "started with aot=true";
    private static final String TASK = "a task has run";
    private static final String WARNING = "Spring AOT";
    private static final Map<String, Path> JARS = new HashMap<>();

    private final int httpPort = Ports.free();

    @TempDir
    Path home;

    @BeforeAll
    static void build(@TempDir Path projects) throws Exception {
        JARS.put(BOOT_3, build(projects, BOOT_3, true));
        JARS.put(BOOT_4, build(projects, BOOT_4, true));
        JARS.put(BUILT_DISABLED, build(projects, BOOT_3, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void unchangedSettingsRunJobsWithoutAWarning(String springBoot) throws Exception {
        try (JavaProgram shop = start(springBoot)) {
            shop.awaitOutput(TASK);
            String output = shop.awaitOutput(STARTED + " node=true injected=true");

            assertFalse(output.contains(WARNING), output);
            assertEquals(200, request("/awa/metrics").getResponseCode());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void disabledAtStartupHasNoNode(String springBoot) throws Exception {
        try (JavaProgram shop = start(springBoot, "--awa.enabled=false")) {
            String output = shop.awaitOutput(STARTED);

            assertTrue(output.contains("node=false injected=false") && output.contains("awa.enabled is false"), output);
            assertFalse(output.contains(TASK) || output.contains(WARNING), output);
            assertEquals(404, request("/awa/metrics").getResponseCode());
            assertEquals(404, request("/actuator/awa").getResponseCode());
            assertFalse(body("/actuator/metrics").contains("awa.quorum"));
            assertTrue(body("/actuator/health/awa").contains("UNKNOWN"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void beanThatRequiresTheDisabledNodeGetsANodeThatDoesNoWork(String springBoot) throws Exception {
        try (JavaProgram shop = start(springBoot, "--awa.enabled=false", "--test.requires-node")) {
            String output = shop.awaitOutput(STARTED);

            assertTrue(output.contains("the required node has joined: false"), output);
            assertTrue(output.contains("a bean requires the Awa bean"), output);
            assertFalse(output.contains(TASK), output);
        }
    }

    @Test
    void frozenAndInvalidSettingsCauseWarningsOnly() throws Exception {
        try (JavaProgram shop = start(
                BOOT_3,
                "--awa.enabled=ture",
                "--awa.http.enabled=false",
                "--management.health.awa.enabled=false",
                "--management.health.awajoin.enabled=true")) {
            shop.awaitOutput(TASK);
            String output = shop.awaitOutput(STARTED);

            assertTrue(output.contains("awa.enabled has an invalid value"), output);
            assertTrue(output.contains("management.health.awa.enabled has no effect"), output);
            assertTrue(output.contains("management.health.awajoin.enabled has no effect"), output);
            assertEquals(404, request("/awa/metrics").getResponseCode());
        }
    }

    @Test
    void enablingWhatTheBuildHasLeftOutCausesAWarning() throws Exception {
        try (JavaProgram shop = start(BUILT_DISABLED, "--awa.enabled=true", "--awa.http.path=/awa")) {
            String output = shop.awaitOutput(STARTED + " node=false");

            assertTrue(output.contains("awa.enabled has no effect"), output);
            assertTrue(output.contains("awa.http.path has no effect"), output);
        }
    }

    private static Path build(Path projects, String springBoot, boolean isEnabled) throws Exception {
        return new HostBuild(projects)
                .project(springBoot + "-" + isEnabled)
                .with("src/main/java/com/example/AotShop.java", HostBuild.source("AotShop.java"))
                .with(
                        "src/main/resources/application.properties",
                        """
                        server.address=127.0.0.1
                        management.endpoints.web.exposure.include=health,metrics,awa
                        management.endpoint.health.show-details=always
                        awa.first=true
                        awa.data=memory
                        awa.bind=127.0.0.1
                        awa.node.port=0
                        """ + (isEnabled ? "awa.http.path=/awa" : "awa.enabled=false"))
                .build(HostBuild.source("aot-pom.xml").replace("@spring-boot@", springBoot))
                .resolve("shop.jar");
    }

    private JavaProgram start(String build, String... settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-Dspring.aot.enabled=true", "-jar", String.valueOf(JARS.get(build)), "--server.port=" + httpPort));
        arguments.addAll(List.of(settings));
        return new JavaProgram(home, arguments);
    }

    private HttpURLConnection request(String path) throws IOException {
        return (HttpURLConnection)
                URI.create("http://127.0.0.1:" + httpPort + path).toURL().openConnection();
    }

    private String body(String path) throws IOException {
        try (var response = request(path).getInputStream()) {
            return new String(response.readAllBytes(), UTF_8);
        }
    }
}
