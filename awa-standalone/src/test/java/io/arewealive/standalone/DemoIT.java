package io.arewealive.standalone;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.AwaProcess.Result;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoIT {

    @TempDir
    Path home;

    private Path temporary;

    @BeforeEach
    void setUp() throws IOException {
        temporary = Files.createDirectory(home.resolve("tmp"));
    }

    /** The CI also runs the demo by itself. */
    @Test
    @Tag("long")
    void showsThatTaskContinuesAfterItsServerIsKilled() throws IOException {
        Files.writeString(home.resolve("awa.properties"), "awa.node.port=none\nawa.nonsense=1\n");
        try (var demo = demo(List.of(), "--once")) {
            Result result = demo.awaitEnd();

            assertEquals(0, result.code(), result.err());
            Matcher story = Pattern.compile(
                            "(?s)(db-\\d) runs the task.*the process of \\1 .*(db-\\d) continues the task with report \\d+, [\\d.]+ s after the kill")
                    .matcher(result.err());
            assertTrue(story.find(), result.err());
            assertNotEquals(story.group(1), story.group(2));
            assertEquals(
                    8,
                    result.out()
                            .lines()
                            .filter(line -> line.matches("db-.* Online .*"))
                            .count(),
                    result.out());
            assertFalse(result.out().matches("(?s).*would block writes.*2 of 3 online.*"), result.out());
            assertTrue(
                    result.out().contains("awa node delete " + story.group(1)),
                    "remedies are commands: " + result.out());
            assertTrue(result.err().contains("Status page, while the demo runs: http://127.0.0.1:"), result.err());
            assertNothingLeft(List.of());
        }
    }

    @Test
    @Tag("G15")
    void leavesNothingBehindAfterInterrupt() throws Exception {
        try (var demo = demo(List.of(), "--once")) {
            await().atMost(Duration.ofSeconds(60)).until(() -> demo.children().size() == 3);
            List<ProcessHandle> servers = demo.children();
            // A test cannot write to /etc/awa. PrecedenceTest in awa-core shows that this option ignores it.
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> servers.stream().allMatch(DemoIT::ignoresSettingsOfMachine));

            demo.signal("INT");

            assertEquals(130, demo.awaitEnd().code());
            assertNothingLeft(servers);
        }
    }

    @Test
    @Tag("long")
    void endsServersWhenDemoIsKilled() throws Exception {
        try (var demo = demo(List.of(), "--once")) {
            await().atMost(Duration.ofSeconds(60)).until(() -> demo.children().size() == 3);
            List<ProcessHandle> servers = demo.children();

            demo.kill();

            await().atMost(Duration.ofSeconds(60)).until(() -> servers.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    @Test
    void failsWithOutputOfServerThatDoesNotStart() throws IOException {
        Path script = Files.createDirectories(home.resolve("broken/bin")).resolve("awa");
        Files.writeString(script, "#!/bin/sh\necho no room on this disk\nexit 1\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (var demo = demo(List.of("-Dawa.home=" + home.resolve("broken")), "--once")) {
            Result result = demo.awaitEnd();

            assertEquals(1, result.code());
            assertTrue(result.err().contains("db-1 exited while the demo was waiting for"), result.err());
            assertTrue(result.err().contains("no room on this disk"), result.err());
            assertNothingLeft(List.of());
        }
    }

    private static boolean ignoresSettingsOfMachine(ProcessHandle server) {
        return Stream.of(server.info().arguments().orElse(new String[0])).anyMatch("--only-options"::equals);
    }

    private AwaProcess demo(List<String> javaOptions, String... options) {
        var java = Stream.concat(Stream.of("-Djava.io.tmpdir=" + temporary), javaOptions.stream())
                .toList();
        return AwaProcess.start(
                home,
                Map.of("AWA_NODE_NAME", "not-for-the-demo", "AWA_NODE_PORT", "none", "AWA_LOG_LEVEL", "none"),
                java,
                Stream.concat(Stream.of("demo"), Stream.of(options)).toArray(String[]::new));
    }

    private void assertNothingLeft(List<ProcessHandle> servers) throws IOException {
        assertEquals(
                List.of(),
                servers.stream().filter(server -> !Processes.hasEnded(server)).toList());
        try (Stream<Path> files = Files.list(temporary)) {
            assertEquals(List.of(), files.toList());
        }
    }
}
