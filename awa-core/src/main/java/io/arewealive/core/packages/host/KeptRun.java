package io.arewealive.core.packages.host;

import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * Saves the {@link StopSupervisor}'s files for a package that keeps running while its server restarts: the marks and
 * control groups of its processes, and its addresses. The run that adopts the package restores these files, so that its
 * stop also covers the adopted processes and addresses.
 *
 * @param directory the directory with the copies for one package
 */
public record KeptRun(Path directory) {
    private static final String MARKS = "marks";
    private static final List<String> FILES = List.of(MARKS, "start", "addresses");

    /**
     * Returns true if systemd may be shutting down the host. It would then terminate the package's processes in an
     * arbitrary order.
     */
    public static boolean mayHostBeStopping(NodeExec exec) throws InterruptedException {
        return Files.exists(Path.of("/run/systemd/system"))
                && mayHostBeStopping(
                        exec, ProgramCall.of(List.of("systemctl", "is-system-running"), Duration.ofSeconds(5)));
    }

    /**
     * Runs the query, and returns true if systemd reports a shutdown. Also returns true if systemd does not respond,
     * because a shutdown may be keeping systemd busy.
     */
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
