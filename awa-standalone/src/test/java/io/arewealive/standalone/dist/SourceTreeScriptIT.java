package io.arewealive.standalone.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script in the root of the source tree on a small copy, with a fake Maven that counts its builds. */
class SourceTreeScriptIT {

    @TempDir
    Path tree;

    private Path source;
    private Path tools;

    @BeforeEach
    void createTree() throws IOException {
        Files.copy(Path.of("../awa"), tree.resolve("awa"));
        assertTrue(tree.resolve("awa").toFile().setExecutable(true));
        Files.createDirectories(tree.resolve(".mvn"));
        Files.writeString(tree.resolve("pom.xml"), "<project/>");
        source = Files.createDirectories(tree.resolve("awa-core/src/main")).resolve("A.java");
        Files.writeString(source, "class A {}");
        Files.createDirectories(tree.resolve("awa-standalone/src"));
        age();
        tools = Files.createDirectories(tree.resolve("tools"));
        maven("""
                sleep 0.3
                echo built >>builds
                mkdir -p awa-standalone/target/awa/bin
                printf '#!/bin/sh\\necho "ran $*"\\n' >awa-standalone/target/awa/bin/awa
                chmod +x awa-standalone/target/awa/bin/awa
                """);
    }

    @Test
    void buildsMissingLauncherOnceWithOneLineOfOutput() throws IOException {
        var first = awa("status", "--json");
        var second = awa("status");

        assertEquals("ran status --json\n", first.out());
        assertEquals(1, first.err().lines().count(), first.err());
        assertEquals(new Run(second.pid(), 0, "ran status\n", ""), second);
        assertEquals(1, builds());
    }

    @Test
    void showsEachStepOfTheBuild() throws IOException {
        maven(Files.readString(tools.resolve("mvn")) + """
                echo '[INFO] Downloading from central: one'
                echo '[INFO] Downloading from central: another'
                echo '[INFO] --- maven-compiler-plugin:3.16.0:compile (default-compile) @ awa-api ---'
                echo '[INFO] --- compiler:3.16.0:testCompile (default-testCompile) @ awa-api ---'
                echo '[INFO] --- compiler:3.16.0:compile (default-compile) @ awa-core ---'
                echo '[INFO] --- assembly:3.8.0:single (tree) @ awa-standalone ---'
                """);

        assertLinesMatch(
                List.of(
                        ".*building.*",
                        ".*downloading.*",
                        ".*compiling awa-api",
                        ".*compiling awa-core",
                        ".*assembling.*"),
                awa().err().lines().toList());
    }

    @Test
    void rebuildsAfterChangeOfSourcesOrPom() throws IOException {
        awa();

        touch(source);
        awa();
        touch(tree.resolve("pom.xml"));
        awa();
        Files.writeString(source.resolveSibling("B.java"), "class B {}");
        touch(source.getParent());
        awa();

        assertEquals(4, builds());
    }

    @Test
    void rebuildsAfterChangeOfStatusPage() throws IOException {
        Path style = Files.createDirectories(tree.resolve("integrations/awa-http/src/main"))
                .resolve("page.css");
        Files.writeString(style, "");
        age();
        awa();

        touch(style);
        awa();

        assertEquals(2, builds());
    }

    @Test
    void doesNotRebuildAfterChangeOfTest() throws IOException {
        Path test = Files.createDirectories(tree.resolve("awa-core/src/test")).resolve("ATest.java");
        Files.writeString(test, "class ATest {}");
        age();
        awa();

        touch(test);
        awa();

        assertEquals(1, builds());
    }

    @Test
    void sharesOneBuildBetweenConcurrentCalls() throws IOException {
        var calls = Stream.generate(() -> CompletableFuture.supplyAsync(() -> awa("x")))
                .limit(4)
                .toList();

        calls.forEach(call -> assertEquals("ran x\n", call.join().out()));
        assertEquals(1, builds());
    }

    @Test
    void showsOutputOfFailedBuildAndRunsNothing() throws IOException {
        maven("echo 'cannot compile A'\nexit 1\n");

        var run = awa();

        assertEquals(1, run.code());
        assertEquals("", run.out());
        assertTrue(run.err().contains("cannot compile A"), run.err());
        assertTrue(run.err().contains("build.log"), run.err());
    }

    private Run awa(String... arguments) {
        var command = Stream.concat(Stream.of(tree.resolve("awa").toString()), Stream.of(arguments));
        return Run.of(Path.of("."), Map.of("PATH", tools + ":" + System.getenv("PATH")), command.toList());
    }

    private void maven(String script) throws IOException {
        Path maven = tools.resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\n" + script);
        assertTrue(maven.toFile().setExecutable(true));
    }

    private int builds() throws IOException {
        return Files.readAllLines(tree.resolve("builds")).size();
    }

    /** Makes all existing files older than any build to come. */
    private void age() throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : List.copyOf(files.toList())) {
                Files.setLastModifiedTime(file, FileTime.from(past()));
            }
        }
    }

    private void touch(Path file) throws IOException {
        Path stamp = tree.resolve("awa-standalone/target/awa/.built");
        Files.setLastModifiedTime(
                file, FileTime.from(Files.getLastModifiedTime(stamp).toInstant().plus(Duration.ofMillis(20))));
    }

    private static Instant past() {
        return Instant.parse("2020-01-01T00:00:00Z");
    }
}
