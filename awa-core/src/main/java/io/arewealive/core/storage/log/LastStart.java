package io.arewealive.core.storage.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the settings of a node's last startup in a small text file in the data directory: the node's identity, its
 * address, and the port that it selected.
 *
 * <p>Other nodes know a cluster member by these values, so the values remain in effect unless the configuration
 * overrides them.
 */
public final class LastStart {

    /** The key of the port that the node selected because no port was configured. */
    public static final String FREE_PORT = "port";

    /** The key of the host to which other nodes connected. */
    public static final String HOST = "host";

    /** The key of the IP address of that host. */
    public static final String ADDRESS = "address";

    /** The key that is present if an application embedded the node. */
    public static final String EMBEDDED = "embedded";

    /** The name of the file in the data directory. */
    public static final String NAME = "last-start";

    private static final String UNFINISHED = NAME + ".tmp";
    private static final String HEAD =
            "# How this node was last started. What is not said at the next start is taken from here.\n";
    private static final int MAX_BYTES = 4096;

    private LastStart() {}

    /** Returns the readable settings from the file in a data directory; empty if the node belongs to no cluster. */
    public static Map<String, String> read(Path directory) {
        Map<String, String> said = new TreeMap<>();
        if (text(directory, IdentityFile.NAME).lines().anyMatch(line -> line.startsWith(IdentityFile.CLUSTER))) {
            text(directory, NAME).lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                int equals = line.indexOf('=');
                if (equals > 0) {
                    said.put(line.substring(0, equals), line.substring(equals + 1));
                }
            });
        }
        return said;
    }

    /** Writes the file, which is durable when this method returns. */
    static void write(Disk disk, Map<String, String> said) throws IOException {
        var text = new StringBuilder(HEAD);
        said.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        AtomicFile.create(disk, UNFINISHED, NAME, file -> disk.write(file, 0, bytes, 0, bytes.length));
    }

    private static String text(Path directory, String name) {
        Path file = directory.resolve(name);
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES ? Files.readString(file) : "";
        } catch (IOException e) {
            return ""; // startup reports any problem with the directory
        }
    }
}
