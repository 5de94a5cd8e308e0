package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Manual;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds and runs an application with the dependency and the bean that the manual gives for ShedLock. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class ShedLockRecipeIT {
    private static final String SPRING_BOOT = "3.5.16";
    private static final String HAS_RUN = "the task has run";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"4.48.0", "5.16.0", "6.10.0"})
    void applicationKeepsItsVersionOfShedLock(String version) throws Exception {
        String own =
                "<dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-spring</artifactId><version>"
                        + version + "</version></dependency>";
        Path jar = build(
                "@net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock(defaultLockAtMostFor = \"10m\")",
                block("xml", "awa-shedlock") + own);

        String output = run(jar, "--awa.enabled=true");

        assertTrue(output.contains(HAS_RUN) && output.contains("shedlock-core-" + version), output);
    }

    @Test
    void shedLockComesWithTheProviderAndNoLockIsGrantedWhileAwaIsDisabled() throws Exception {
        Path jar = build("", block("xml", "awa-shedlock").replaceFirst("(?s)<exclusions>.*</exclusions>", ""));

        String enabled = run(jar, "--awa.enabled=true");
        String disabled = run(jar, "--awa.enabled=false");

        assertTrue(enabled.contains(HAS_RUN), enabled);
        assertFalse(disabled.contains(HAS_RUN), disabled);
    }

    private static String block(String language, String text) throws IOException {
        return Manual.block("shedlock.md", language, text);
    }

    private Path build(String annotations, String dependencies) throws IOException, InterruptedException {
        String source = Files.readString(Path.of("src/test/resources/host/LockedShop.java"))
                .replace("/* annotations */", annotations)
                .replace("/* bean */", block("java", "@Bean"));
        return new HostBuild(home)
                .jar(SPRING_BOOT, source, dependencies.replaceFirst("<version>.*SNAPSHOT</version>", ""));
    }

    private String run(Path jar, String setting) throws IOException, InterruptedException {
        Path log = home.resolve("log");
        Process process = new ProcessBuilder(LoopbackOnly.confine(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        jar.toString(),
                        "--spring.main.web-application-type=none",
                        "--awa.cluster=shop",
                        "--awa.data=memory",
                        "--awa.bind=127.0.0.1",
                        "--awa.node.port=" + Ports.free(),
                        setting)))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0, Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(log);
    }
}
