package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.JavaProgram;
import io.arewealive.testkit.Manual;
import io.arewealive.testkit.MavenProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs a Quarkus application with the class that the manual gives. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuarkusRecipeIT {
    private static final Path SOURCES = Path.of("src/test/resources/quarkus");

    private Path jar;

    @BeforeAll
    void build(@TempDir Path project) throws Exception {
        String recipe = Manual.block("runtimes.md", "java", "io.quarkus").replace(".start()", ".port(0).start()");
        jar = new MavenProject(project, List.of("awa-api", "awa-core"))
                .with("src/main/java/com/example/ClusterSetup.java", "package com.example;" + recipe)
                .with("src/main/java/com/example/Main.java", Files.readString(SOURCES.resolve("Main.java")))
                .with("src/main/resources/application.properties", """
                        quarkus.analytics.disabled=true
                        quarkus.datasource.db-kind=h2
                        quarkus.datasource.jdbc.url=jdbc:h2:./orders
                        """)
                .build(Files.readString(SOURCES.resolve("pom.xml")))
                .resolve("quarkus-app/quarkus-run.jar");
    }

    @Test
    void jobRunsAndShutdownClosesTheNode(@TempDir Path home) throws Exception {
        try (JavaProgram application = start(home, false)) {
            String startup = application.awaitOutput("one instance writes the report");
            application.pressEnter();

            assertEquals(0, application.awaitExit(), application.output());
            String output = application.output();
            assertTrue(output.contains("the node is closed"), output);
            // The node closes before the pool. A slow first connection may cause this warning during the startup.
            assertFalse(output.substring(startup.length()).contains("cannot be used"), output);
        }
    }

    @Test
    void failedStartupClosesTheNode(@TempDir Path home) throws Exception {
        try (JavaProgram application = start(home, true)) {
            assertEquals(1, application.awaitExit(), application.output());

            String output = application.output();
            assertTrue(
                    output.contains("the startup fails on purpose") && output.contains("the node is closed"), output);
        }
    }

    private JavaProgram start(Path home, boolean fails) throws IOException {
        return new JavaProgram(home, List.of("-Dtest.fail=" + fails, "-jar", jar.toString()));
    }
}
