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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds and runs an application with Micronaut Data and the classes that the manual gives. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MicronautRecipeIT {

    private Path jar;

    @BeforeAll
    void build(@TempDir Path project) throws Exception {
        String recipe = Manual.block("runtimes.md", "java", "io.micronaut").replace(".start()", ".port(0).start()");
        jar = new MavenProject(project, List.of("awa-api", "awa-core"))
                .with("src/main/java/com/example/ClusterSetup.java", "package com.example;" + recipe)
                .with("src/main/java/com/example/Main.java", source("Main.java"))
                .with("src/main/java/com/example/Mistakes.java", source("Mistakes.java"))
                .with("src/main/resources/logback.xml", source("logback.xml"))
                .with("src/main/resources/application.properties", """
                        datasources.default.url=jdbc:h2:./orders
                        datasources.default.driver-class-name=org.h2.Driver
                        """)
                .build(source("pom.xml"))
                .resolve("orders.jar");
    }

    @Test
    void jobRunsAndShutdownClosesTheNode(@TempDir Path home) throws Exception {
        try (var application = new JavaProgram(home, List.of("-jar", jar.toString()))) {
            String startup = application.awaitOutput("one instance writes the report");
            application.pressEnter();

            assertEquals(0, application.awaitExit(), application.output());
            String output = application.output();
            assertTrue(output.contains("the node is closed"), output);
            // The node closes before the pool. A slow first connection may cause this warning during the startup.
            assertFalse(output.substring(startup.length()).contains("cannot be used"), output);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"database", "store"})
    void wrappedDataSourceIsReportedWithTheAdviceToUnwrapIt(String use, @TempDir Path home) throws Exception {
        try (var application = new JavaProgram(home, List.of("-Dtest.wrapped=" + use, "-jar", jar.toString()))) {
            String output = application.awaitOutput("DelegatingDataSource.unwrapDataSource(dataSource)");

            assertFalse(output.contains("@Transactional"), output);
        }
    }

    private static String source(String file) throws IOException {
        return Files.readString(Path.of("src/test/resources/micronaut", file));
    }
}
