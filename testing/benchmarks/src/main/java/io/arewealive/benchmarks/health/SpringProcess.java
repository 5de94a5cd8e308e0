package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.harness.ClassPath;
import io.arewealive.benchmarks.harness.RecordedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A Spring Boot application on loopback that can be restarted with the same port and working directory. */
final class SpringProcess {

    private final String name;
    private final Path directory;
    private final List<String> command;
    private @Nullable RecordedProcess process;

    SpringProcess(
            String name, Path directory, ClassPath classPath, String mainClass, int port, List<String> arguments) {
        this.name = name;
        this.directory = directory;
        this.command = JavaPeerCluster.javaCommand(classPath.toString(), mainClass);
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port));
        command.addAll(arguments);
    }

    String name() {
        return name;
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    void start() throws IOException {
        process = RecordedProcess.start(name, directory, command);
    }

    void awaitReady() throws InterruptedException {
        process().await("READY", process().startNanos(), "READY"::equals);
    }

    /** Returns whether the status that this process has last printed for an instance is {@code UP}. */
    boolean showsUp(SpringProcess instance) {
        return process().lastLine(statusPrefix(instance)).endsWith(" UP");
    }

    /** Waits until this process prints a status for an instance, and returns the time. */
    long awaitStatus(SpringProcess instance, String status, long sinceNanos) throws InterruptedException {
        String line = statusPrefix(instance) + status;
        return process().await(line, sinceNanos, line::equals);
    }

    private static String statusPrefix(SpringProcess instance) {
        return "STATUS " + instance.name + " ";
    }

    RecordedProcess process() {
        return Objects.requireNonNull(process, "the process has not been started");
    }

    /** Kills the process and waits until it has exited. */
    void stop() {
        if (process != null) {
            process.close();
        }
    }
}
