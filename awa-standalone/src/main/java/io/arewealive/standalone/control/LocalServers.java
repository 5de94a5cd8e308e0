package io.arewealive.standalone.control;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.standalone.system.Installation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the standalone servers on this machine or, if there are none, the applications that embed AWA. On Linux, a
 * process's data directory is recognized by the lock file that the process keeps open. Users find their own processes,
 * and root finds all processes.
 */
final class LocalServers {

    private static final Path PROCESSES = Path.of("/proc");
    private static final String COMMAND = "\0io.arewealive.standalone.Main\0server";
    private static final String JAVA = "java";
    private static final String LOCK = "lock.jvm";

    private LocalServers() {}

    /**
     * Returns the data directories of the running servers, plus the packaged server's data directory if it exists. That
     * directory is included even while the packaged server is down, so that a command does not select another server
     * that happens to be running.
     */
    static List<Path> directories() {
        List<Path> servers = Stream.concat(
                        packaged().stream(),
                        processes(LocalServers::isServer).flatMap(process -> data(process).stream()))
                .distinct()
                .sorted()
                .toList();
        return servers.isEmpty()
                ? processes(LocalServers::isJava)
                        .flatMap(process -> data(process).stream())
                        .sorted()
                        .toList()
                : servers;
    }

    /** Returns whether a process has locked the directory and is not a standalone server. */
    static boolean isEmbedded(long pid, Path data) throws IOException {
        if (!OperatingSystem.isLinux()) {
            return JavaProcesses.isEmbedded(pid, data);
        }
        Path process = PROCESSES.resolve(Long.toString(pid));
        return !isServer(process) && data(process).contains(data);
    }

    /**
     * Returns the packaged server's data directory, if it exists. Symbolic links are resolved, to match the paths of a
     * process's open files.
     */
    private static Optional<Path> packaged() {
        try {
            return Optional.of(Installation.DATA.toRealPath()).filter(Files::isDirectory);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the owner of a server on this machine whose data directory the current user cannot see. */
    static Optional<String> ownerOfHidden() {
        return processes(LocalServers::isServer)
                .filter(process -> data(process).isEmpty())
                .flatMap(process -> owner(process).stream())
                .findFirst();
    }

    private static Stream<Path> processes(Predicate<Path> wanted) {
        List<Path> servers = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROCESSES, "[1-9]*")) {
            for (Path process : all) {
                if (wanted.test(process)) {
                    servers.add(process);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return Stream.of(); // not Linux
        }
        return servers.stream();
    }

    /** Returns the data directories of a process. An application can run several nodes. */
    private static List<Path> data(Path process) {
        try {
            return isInThisNetwork(process) ? locked(process) : List.of();
        } catch (IOException | DirectoryIteratorException e) {
            return List.of(); // the process belongs to another user, or has exited
        }
    }

    private static Optional<String> owner(Path process) {
        try {
            Files.readSymbolicLink(process.resolve("cwd"));
            // This user can inspect the process, so there is no owner to report. The data directory was not found for
            // another reason: the process is in a container, or is starting or exiting.
            return Optional.empty();
        } catch (AccessDeniedException e) {
            return user(process);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> user(Path process) {
        try {
            return Optional.of(Files.getOwner(process).getName());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isJava(Path process) {
        try {
            return Files.readSymbolicLink(process.resolve("exe")).endsWith(JAVA);
        } catch (IOException e) {
            return false; // the process belongs to another user, or has exited
        }
    }

    private static boolean isServer(Path process) {
        try {
            return new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.ISO_8859_1)
                    .contains(COMMAND);
        } catch (IOException e) {
            return false; // the process has exited
        }
    }

    /**
     * Returns true if a process is in the same network namespace as this process. A server in a container listens on
     * another loopback interface, which commands cannot reach.
     */
    private static boolean isInThisNetwork(Path process) throws IOException {
        Path network = Path.of("ns", "net");
        return Files.readSymbolicLink(process.resolve(network))
                .equals(Files.readSymbolicLink(Path.of("/proc/self").resolve(network)));
    }

    private static List<Path> locked(Path process) throws IOException {
        List<Path> directories = new ArrayList<>();
        try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path file : open) {
                target(file)
                        .filter(target -> target.endsWith(LOCK))
                        .map(Path::getParent)
                        .ifPresent(directories::add);
            }
        }
        return directories.stream().distinct().toList();
    }

    private static Optional<Path> target(Path descriptor) throws IOException {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // the descriptor was closed after it was listed
        }
    }
}
