package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions on the terminal when an operator starts a server without an option that says how it begins. */
@Tag("A4")
class PromptIT {

    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static final String FIRST_QUESTION = "Is this the first node of a new cluster? [y/N] ";
    private static final String HOST_QUESTION = "Host of a running node of the cluster: ";

    @TempDir
    private Path home;

    private LaunchedServer server;
    private LaunchedServer other;

    @BeforeEach
    void prepare() {
        server = new LaunchedServer(home, "db-1").withoutDatabase();
        other = new LaunchedServer(home, "db-2").withoutDatabase();
    }

    @AfterEach
    void close() {
        other.close();
        server.close();
    }

    @Test
    void createsClusterOnYesAndJoinsOnNo() throws Exception {
        try (var screen = new Screen(server)) {
            screen.await(FIRST_QUESTION)
                    .type("maybe\n")
                    .await("Please answer y or n.")
                    .type("y\n");
            screen.await("node db-1 of cluster awa serves at " + server.address());

            try (var second = new Screen(other)) {
                second.await(FIRST_QUESTION)
                        .type("\n")
                        .await(HOST_QUESTION)
                        .type("\n")
                        .await("Please enter a host");
                second.type(server.address() + "\n").await("node db-2 of cluster awa serves at");
                second.await("Cluster awa: ").await("Online");
                await().atMost(LaunchedServer.LONGEST)
                        .until(() -> server.status().getJsonObject("summary").getInt("online") == 2);

                assertEquals(0, second.type(CTRL_C).awaitEnd(), second::text);
            }
        }
    }

    @Test
    void leavesNothingBehindWhenOperatorAborts() throws Exception {
        try (var interrupted = new Screen(server);
                var ended = new Screen(other)) {
            assertEquals(130, interrupted.await(FIRST_QUESTION).type(CTRL_C).awaitEnd(), interrupted::text);
            assertTrue(interrupted.text().endsWith("\n"), interrupted::text);

            assertEquals(64, ended.await(FIRST_QUESTION).type(CTRL_D).awaitEnd(), ended::text);
            String output = ended.text().replace("\r", "");
            assertTrue(output.contains("in " + other.data() + " yet\n"), output);
            assertTrue(output.contains("\nawa: no valid input; start with --first, or with --join"), output);
            assertFalse(Files.exists(server.data()) || Files.exists(other.data()), "a data directory was created");
        }
    }

    /** A pseudo-terminal that runs the launcher. */
    private static final class Screen implements AutoCloseable {

        private final Path shown;
        private final Process process;

        Screen(LaunchedServer server) throws IOException {
            shown = server.directory().resolve("screen");
            // "exec" replaces the shell, because some shells stay and would receive the signal themselves
            String command = Launcher.command("server").stream()
                    .map(word -> "'" + word + "'")
                    .collect(Collectors.joining(" ", "exec ", ""));
            process = Launcher.builder(
                            server.directory(),
                            Stream.concat(
                                            Launcher.INTERRUPTIBLE.stream(),
                                            Stream.of(
                                                    "script",
                                                    "--quiet",
                                                    "--flush",
                                                    "--return",
                                                    "--command",
                                                    command,
                                                    "/dev/null"))
                                    .toList())
                    .redirectInput(ProcessBuilder.Redirect.PIPE)
                    .redirectErrorStream(true)
                    .redirectOutput(shown.toFile())
                    .start();
        }

        Screen await(String text) {
            org.awaitility.Awaitility.await(text).atMost(LaunchedServer.LONGEST).until(() -> {
                if (!process.isAlive() && !text().contains(text)) {
                    throw new AssertionError("ended without \"" + text + "\": " + text());
                }
                return text().contains(text);
            });
            return this;
        }

        Screen type(String keys) throws IOException {
            process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return this;
        }

        int awaitEnd() throws InterruptedException {
            assertTrue(process.waitFor(LaunchedServer.LONGEST.toMillis(), TimeUnit.MILLISECONDS), this::text);
            return process.exitValue();
        }

        String text() {
            try {
                return Files.readString(shown);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
