package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.Awa;
import io.arewealive.testkit.LoopbackOnly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

/** The starter in the tests of an application that has no settings for them. */
class ApplicationTestsIT {
    @SpringBootTest(
            classes = {AutoConfigurationIT.Database.class, AwaAutoConfiguration.class},
            properties = "awa.discovery.keys=database")
    @DirtiesContext
    static class WithDatabase {}

    @SpringBootTest(classes = AwaAutoConfiguration.class)
    @DirtiesContext
    static class WithoutDatabase {}

    @Test
    void cachedContextsAreSeparateClustersWithoutFiles() throws Exception {
        var tests = List.of(new TestContextManager(WithDatabase.class), new TestContextManager(WithoutDatabase.class));
        for (TestContextManager test : tests) {
            Awa awa = Applications.outsideOfTest(() -> test.getTestContext().getApplicationContext())
                    .getBean(Awa.class);
            awaiting().until(() -> awa.status().quorum());
        }
        for (TestContextManager test : tests) {
            test.afterTestClass();
        }

        assertFalse(Files.exists(Path.of("awa-data")));
    }

    @Test
    void trainingRunNeedsNoClusterAndWritesNoFiles(@TempDir Path home) throws Exception {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dspring.context.exit=onRefresh",
                "-cp",
                System.getProperty("java.class.path"),
                SpringApplication.class.getName(),
                "--spring.main.sources=" + AwaAutoConfiguration.class.getName());
        Path log = home.resolve("log");
        Process run = new ProcessBuilder(LoopbackOnly.confine(command))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        assertEquals(0, run.onExit().get(2, TimeUnit.MINUTES).exitValue(), Files.readString(log));
        assertEquals(List.of("log"), List.of(home.toFile().list()));
    }
}
