package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A control group (version 2) for a program and all processes that it starts. No process can leave it, and the kernel
 * can kill all of them at once.
 */
record Cgroup(Path directory) {

    private static final Path OWN = Path.of("/proc/self/cgroup");
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    /**
     * Creates a control group below this process's own group. Returns empty if this process may not create one, or if
     * the kernel (before 5.14) cannot kill a group.
     */
    static Optional<Cgroup> create(String name) {
        try {
            return parent().filter(Files::isWritable).flatMap(parent -> below(parent, name));
        } catch (IOException e) {
            return Optional.empty(); // not Linux
        }
    }

    /**
     * Returns the directory of this process's own control group; empty if it lies outside the part of the hierarchy
     * that this process can see.
     */
    static Optional<Path> parent() throws IOException {
        Optional<Path> root = Files.readAllLines(MOUNTS, US_ASCII).stream()
                .map(line -> line.split(" ", -1))
                .filter(mount -> mount.length > 2 && mount[2].equals("cgroup2"))
                .map(mount -> Path.of(mount[1]))
                .findFirst();
        Optional<String> own = Files.readAllLines(OWN, US_ASCII).stream()
                .filter(line -> line.startsWith("0::/") && !line.contains(".."))
                .map(line -> line.substring("0::/".length()))
                .findFirst();
        return root.flatMap(directory -> own.map(directory::resolve));
    }

    private static Optional<Cgroup> below(Path parent, String name) {
        var made = new Cgroup(parent.resolve(name));
        try {
            Files.createDirectory(made.directory());
            if (Files.isWritable(made.directory().resolve("cgroup.kill"))) {
                return Optional.of(made);
            }
        } catch (IOException e) {
            // creating a group is not permitted; clean up below
        }
        boolean unused = made.remove();
        return Optional.empty();
    }

    /** Returns the file that adds a process to the group when the process writes its id to it. */
    Path members() {
        return directory.resolve("cgroup.procs");
    }

    void kill() {
        try {
            Files.writeString(directory.resolve("cgroup.kill"), "1", US_ASCII);
        } catch (IOException e) {
            // ignore, because ProcessTree also kills the processes individually
        }
    }

    /** Removes the group if it contains no process. Returns true if the group no longer exists. */
    boolean remove() {
        try {
            Files.deleteIfExists(directory);
            return true;
        } catch (IOException e) {
            return false; // processes remain in it
        }
    }
}
