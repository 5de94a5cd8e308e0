package io.arewealive.core.packages.host;

import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * Passes on what the {@link StopSupervisor} knows about a package that outlasts its server: the marks and control groups of its processes, and its
 * addresses. The stop of the run that adopts the package then covers them.
 *
 * @param directory holds the copies for one package
 */
public record KeptRun(Path directory) {
    private static final String MARKS = "marks";
    private static final List<String> FILES = List.of(MARKS, "start", "addresses");

    /** Returns whether systemd may be shutting the host down, and would end the package in any order. */
    public static boolean mayHostBeStopping(NodeExec exec) throws InterruptedException {
        return Files.exists(Path.of("/run/systemd/system"))
                && mayHostBeStopping(
                        exec, ProgramCall.of(List.of("systemctl", "is-system-running"), Duration.ofSeconds(5)));
    }

    /** A systemd that is too busy to answer may be busy with the shutdown. */
    static boolean mayHostBeStopping(NodeExec exec, ProgramCall query) throws InterruptedException {
        Execution answer = exec.runUnrecorded("systemctl", query.forPackage());
        return answer.exitCode().isEmpty() || answer.out().strip().equals("stopping");
    }

    public void save(PackageToken run) throws IOException {
        delete();
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(MARKS), run.run() + "\n");
        for (String name : FILES) {
            append(run.file(name), directory.resolve(name));
        }
    }

    public void restore(PackageToken run) throws IOException {
        for (String name : FILES) {
            append(directory.resolve(name), run.file(name));
        }
    }

    public void delete() throws IOException {
        for (String name : FILES) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private static void append(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.write(
                    to,
                    Files.readAllLines(from).stream().distinct().toList(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }
}
