package io.arewealive.benchmarks;

import io.arewealive.benchmarks.harness.BaselineBarrier;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ClassPath;
import io.arewealive.benchmarks.options.BenchmarkType;
import io.arewealive.benchmarks.report.ResultLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs one benchmark for an earlier commit, without the peers. It is another JVM of this program with the launcher and the libraries of that
 * commit, so that servers, embedded nodes, JMX clients and prepared data are all of the same version.
 */
final class BaselineProcess implements AutoCloseable {

    /** The system property with the directory in which the script {@code run} has built the commit. */
    private static final String DIRECTORY = "benchmarks.baseline";

    private static final Duration TIMEOUT = Duration.ofHours(6);

    private final BenchmarkContext context;
    private final Path output;
    private final Process process;

    /** Starts the JVM with the arguments of this run that follow the launcher's script. */
    BaselineProcess(BenchmarkContext context, BenchmarkType type, List<String> arguments) throws IOException {
        this.context = context;
        this.output = context.createDirectory("baseline").resolve("stdout");
        Path home = Path.of(System.getProperty(DIRECTORY), "awa-standalone", "target", "awa");
        List<String> command = new ArrayList<>(List.of(
                "java",
                "-D" + BaselineBarrier.RUN_DIRECTORY + "=" + context.directory(),
                "-cp",
                classPath(home).toString()));
        command.addAll(
                List.of(Benchmarks.class.getName(), home.resolve("bin/awa").toString()));
        arguments.stream()
                .filter(argument -> !argument.startsWith("--baseline="))
                .forEach(command::add);
        command.add("--only=" + type.optionValue());
        this.process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "stop-baseline"));
    }

    /** Returns whether this JVM is the one that measures a baseline. */
    static boolean isCurrent() {
        return System.getProperty(BaselineBarrier.RUN_DIRECTORY) != null;
    }

    /** Has the same modules of AWA as this JVM, because an embedded node loads all that it finds. */
    private static ClassPath classPath(Path home) throws IOException {
        ClassPath current = ClassPath.current();
        return ClassPath.ofJarsIn(home.resolve("lib"))
                .filter(name -> !name.startsWith("awa-") || current.hasVersionOf(name))
                .plusMissing(current);
    }

    /** Adds the results to the report, also those before a failure. */
    void awaitResults() throws IOException, InterruptedException {
        boolean hasEnded = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        String commit = context.options().baseline().orElseThrow();
        ResultLines.parse(Files.readAllLines(output), "profile")
                .forEach(result -> context.report().addBaselineResult(commit, result));
        if (!hasEnded || process.exitValue() != 0) {
            throw new IllegalStateException("its JVM did not end successfully; see stderr and " + output);
        }
    }

    /** Sends SIGTERM, so that the JVM ends its own children. */
    @Override
    public void close() {
        process.destroy();
    }
}
