package io.arewealive.core.fleet.probe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects the directories that systemd's sandboxing has replaced for this process. In such a directory, a check would
 * not see the host's files.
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

    /**
     * Returns true if systemd hides the path from this process: the path is in an inaccessible directory, or is missing
     * from the service's private /tmp. If the path exists in the private /tmp, a disk check gives the right result,
     * because that directory is on the same disk as the host's /tmp.
     */
    boolean hides(Path path) {
        return mounts.stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> (path + "/").startsWith(fields[MOUNT_POINT] + "/"))
                .map(fields -> fields[SOURCE])
                .anyMatch(source -> source.endsWith("/inaccessible/dir")
                        || (source.contains("/systemd-private-") && Files.notExists(path)));
    }
}
