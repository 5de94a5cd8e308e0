package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM that a test has started, with its output in a file. It can connect to this machine only, and is killed on close. */
public final class JavaProgram implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Process process;
    private final Path log;

    /** Runs {@code java} with these arguments in a working directory. */
    public JavaProgram(Path directory, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(arguments);
        log = Files.createTempFile(directory, "output", ".log");
        process = new ProcessBuilder(LoopbackOnly.confine(command))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Returns the standard output and the standard error so far. */
    public String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Waits until the output contains a text, and returns the output. Fails if the program exits first. */
    public String awaitOutput(String text) throws IOException {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
            assertTrue(!process.isAlive() || output().contains(text), output());
        });
        assertTrue(output().contains(text), output());
        return output();
    }

    /** Sends an empty line to the standard input. */
    public void pressEnter() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    /** Waits until the program has exited, and returns its exit code. */
    public int awaitExit() throws IOException, InterruptedException {
        assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), output());
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
