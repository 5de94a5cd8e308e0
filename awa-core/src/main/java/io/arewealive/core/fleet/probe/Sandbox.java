package io.arewealive.core.fleet.probe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The directories that systemd has replaced for this process, so that a check would not see those of the host.
 *
 * @param mounts the lines of {@code /proc/self/mountinfo}
 */
record Sandbox(List<String> mounts) {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final int SOURCE = 3;
    private static final int MOUNT_POINT = 4;

    static Sandbox ofProcess() throws IOException {
        return new Sandbox(
                Files.isReadable(MOUNTS) ? Files.readAllLines(MOUNTS, StandardCharsets.ISO_8859_1) : List.of());
    }

    /** Returns whether the path is hidden. A private /tmp is on the disk of the host's, so what exists there can be checked. */
    boolean hides(Path path) {
        return mounts.stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> (path + "/").startsWith(fields[MOUNT_POINT] + "/"))
                .map(fields -> fields[SOURCE])
                .anyMatch(source -> source.endsWith("/inaccessible/dir")
                        || (source.contains("/systemd-private-") && Files.notExists(path)));
    }
}
