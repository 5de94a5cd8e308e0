package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.JavaProgram;
import io.arewealive.testkit.Manual;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a Kotlin application with an annotated {@code suspend} function, and with the function that the manual gives instead. */
@Tag("long")
class KotlinIT {

    @TempDir
    Path home;

    @Test
    void suspendFunctionIsRefusedWithAdviceThatWorks() throws Exception {
        String function = Manual.block("spring-boot.md", "kotlin", "runBlocking");
        Path jar = new HostBuild(home)
                .project("shop")
                .with("src/main/kotlin/Shop.kt", HostBuild.source("Shop.kt").replace("/* function */", function))
                .build(HostBuild.source("kotlin-pom.xml"))
                .resolve("shop.jar");

        try (JavaProgram refused = start(jar, "suspend")) {
            assertEquals(1, refused.awaitExit(), refused.output());
            assertTrue(refused.output().contains("is a Kotlin suspend function"), refused.output());
            assertTrue(refused.output().contains("runBlocking"), refused.output());
        }
        try (JavaProgram advised = start(jar, "blocking")) {
            advised.awaitOutput("the report is written");
        }
    }

    private JavaProgram start(Path jar, String profile) throws IOException {
        return new JavaProgram(
                home,
                List.of(
                        "-jar",
                        jar.toString(),
                        "--spring.profiles.active=" + profile,
                        "--awa.first=true",
                        "--awa.data=memory",
                        "--awa.bind=127.0.0.1",
                        "--awa.node.port=0"));
    }
}
