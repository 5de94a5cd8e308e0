package io.arewealive.standalone.e2e;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.testkit.LoopbackOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the launcher: from the distribution that the build made, or else with Java on this class path. */
public final class Launcher {

    private static final Path SCRIPT = Path.of("target/awa/bin", OperatingSystem.isWindows() ? "awa.cmd" : "awa")
            .toAbsolutePath();
    /** Shells start background jobs with SIGINT ignored, and child processes inherit that. The build may be such a job. Only GNU env has this option. */
    static final List<String> INTERRUPTIBLE =
            OperatingSystem.isLinux() ? List.of("env", "--default-signal=INT") : List.of();

    private static final long LONGEST_SECONDS = 120;

    private Launcher() {}

    /** The command line that runs the launcher with these arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        if (isBuilt()) {
            command.add(SCRIPT.toString());
        } else {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.arewealive.standalone.Main"));
        }
        command.addAll(List.of(arguments));
        return command;
    }

    /** Like {@link #builder(Path, List)}, with additional JVM options, which override those of the launcher. */
    public static ProcessBuilder builder(Path directory, List<String> javaOptions, String... arguments) {
        List<String> command = command(arguments);
        if (!isBuilt()) {
            command.addAll(1, javaOptions);
        }
        command.addAll(0, INTERRUPTIBLE);
        ProcessBuilder builder = builder(directory, command);
        builder.environment().merge("AWA_JAVA_OPTS", variable(javaOptions), (all, more) -> all + " " + more);
        return builder;
    }

    /** A batch file would take a "|" outside quotes for a pipe. */
    private static String variable(List<String> javaOptions) {
        return javaOptions.stream()
                .map(option -> OperatingSystem.isWindows() ? '"' + option + '"' : option)
                .collect(Collectors.joining(" "));
    }

    private static boolean isBuilt() {
        return Files.isExecutable(SCRIPT);
    }

    /** A process without a terminal and without settings in its environment, whose launcher connects only to this machine. */
    public static ProcessBuilder builder(Path directory, List<String> command) {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(ProcessBuilder.Redirect.DISCARD.file()));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("AWA_"));
        builder.environment().put("AWA_BIND", "127.0.0.1");
        builder.environment().put("AWA_JAVA_OPTS", variable(LoopbackOnly.javaOptions()));
        return builder;
    }

    static LaunchedServer.Result run(Path directory, List<String> command) {
        try {
            Path out = Files.createTempFile("awa-e2e", ".out");
            Path err = Files.createTempFile("awa-e2e", ".err");
            Process process = builder(directory, command)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            try {
                if (!process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)) {
                    throw new AssertionError("still running: " + command);
                }
                return new LaunchedServer.Result(process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                process.destroyForcibly();
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
