package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ChildProcesses;
import io.arewealive.benchmarks.harness.LoadResult;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A child JVM that runs a {@code CommandLoop}. Those of AWA and of the peers have the same options. */
public record CommandProcess(Process process, Path stderr) implements AutoCloseable {

    /** The number of keys that a load test uses. */
    public static final int KEYS = 1_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public static CommandProcess start(BenchmarkContext context, Class<?> mainClass, String... args)
            throws IOException {
        return start(context, List.of(), mainClass, args);
    }

    /** Starts the JVM through another command. */
    static CommandProcess start(BenchmarkContext context, List<String> prefix, Class<?> mainClass, String... args)
            throws IOException {
        return launch(context, prefix, System.getProperty("java.class.path"), mainClass.getName(), args);
    }

    public static CommandProcess startPeer(BenchmarkContext context, String mainClass, String... args)
            throws IOException {
        return launch(context, List.of(), context.options().peers() + "/*", JavaPeerCluster.PACKAGE + mainClass, args);
    }

    private static CommandProcess launch(
            BenchmarkContext context, List<String> prefix, String classPath, String mainClass, String... args)
            throws IOException {
        // The CPU time of a compiler thread is known only while it exists.
        List<String> command = new ArrayList<>(prefix);
        command.addAll(
                List.of("java", "-Xmx256m", "-XX:-UseDynamicNumberOfCompilerThreads", "-cp", classPath, mainClass));
        command.addAll(List.of(args));
        Path directory = context.createDirectory("node");
        Path stderr = directory.resolve("stderr");
        var child = new CommandProcess(
                ChildProcesses.start(new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectError(stderr.toFile())),
                stderr);
        child.await("READY", "the start of " + mainClass);
        return child;
    }

    /** Executes a command and returns its result. A process that fails or does not answer is killed. */
    public String execute(String command) throws IOException {
        send(command);
        return awaitResult(command);
    }

    public void send(String command) throws IOException {
        BufferedWriter out = process.outputWriter(StandardCharsets.UTF_8);
        out.write(command + "\n");
        out.flush();
    }

    String awaitResult(String command) throws IOException {
        return await("DONE", "the command \"" + command + "\"");
    }

    private String await(String prefix, String subject) throws IOException {
        var answer = new FutureTask<>(() -> read(prefix));
        new Thread(answer, "answer").start();
        try {
            return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw fail(subject + " failed: " + e.getMessage(), e);
        } catch (TimeoutException e) {
            throw fail(subject + " did not end within " + TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw fail(subject + " was interrupted", e);
        }
    }

    private IOException fail(String message, Exception cause) {
        close();
        return new IOException(message + "; see " + stderr, cause);
    }

    private String read(String prefix) throws IOException {
        BufferedReader in = process.inputReader(StandardCharsets.UTF_8);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith(prefix)) {
                return line.substring(prefix.length()).strip();
            }
            if (line.startsWith("FAILED ")) {
                throw new IOException(line);
            }
        }
        throw new IOException("the process has exited");
    }

    public LoadResult runLoad(String operation, int clients, int count) throws IOException {
        return LoadResult.parse(execute(operation + " " + clients + " " + count + " " + KEYS));
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        ChildProcesses.terminate(process, Duration.ofSeconds(10));
    }
}
