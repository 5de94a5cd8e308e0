package io.arewealive.standalone;

import static org.awaitility.Awaitility.await;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.standalone.e2e.Launcher;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of the launcher in its own directory. */
public final class AwaProcess implements AutoCloseable {

    private static final long LONGEST_SECONDS = 120;

    private final Process process;
    private final Path out;
    private final Path err;

    private AwaProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** The exit code and the output of a process. */
    public record Result(int code, String out, String err) {}

    /** Runs a command and waits for its end. */
    public static Result run(Path directory, String... arguments) {
        try (AwaProcess process = start(directory, Map.of(), List.of(), arguments)) {
            return process.awaitEnd();
        }
    }

    /** Starts a command. */
    public static AwaProcess start(Path directory, String... arguments) {
        return start(directory, Map.of(), List.of(), arguments);
    }

    public static AwaProcess start(
            Path directory, Map<String, String> environment, List<String> javaOptions, String... arguments) {
        try {
            Path out = Files.createTempFile(directory, "out-", ".txt");
            Path err = Files.createTempFile(directory, "err-", ".txt");
            ProcessBuilder builder = Launcher.builder(directory, javaOptions, arguments)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().putAll(environment);
            return new AwaProcess(builder.start(), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public AwaProcess awaitServing() {
        await().atMost(Duration.ofSeconds(LONGEST_SECONDS)).until(() -> {
            if (!process.isAlive()) {
                throw new AssertionError("the server ended: " + err());
            }
            return err().contains(" serves at ");
        });
        return this;
    }

    public Result awaitEnd() {
        try {
            if (!process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("still running: " + out() + err());
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return new Result(process.exitValue(), out(), err());
    }

    public void signal(String name) {
        Processes.signal(pid(), name);
    }

    public void kill() throws InterruptedException {
        if (OperatingSystem.isWindows()) { // the JVM is a child of the batch file's process, which exits after it
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS);
        }
        process.destroyForcibly().waitFor();
    }

    public long pid() {
        return process.pid();
    }

    public List<ProcessHandle> children() {
        return process.descendants().toList();
    }

    public String out() {
        return read(out);
    }

    public String err() {
        return read(err);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        try {
            process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
