package io.arewealive.core.storage.log;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * The cluster's nodes as last known to this node, stored in a small text file in the data directory.
 *
 * <p>Commands read the file when no local server is running, even if everything else in the directory is locked or
 * damaged. Nothing else depends on the file, so it is neither synced nor trusted.
 *
 * @param clusterId the cluster id
 * @param cluster the cluster name
 * @param self the name of the node that owns the directory
 * @param version the version of the node table
 * @param at when the node recorded the list, by its own clock
 * @param security {@code loopback}, {@code tls} or {@code insecure}
 * @param nodes the rows of the node table
 */
public record KnownNodes(
        UUID clusterId, String cluster, String self, long version, Instant at, String security, List<Row> nodes) {

    static final String NAME = "known-nodes";

    private static final String UNFINISHED = NAME + ".tmp";
    private static final String HEAD =
            "# The nodes of the cluster as this one last knew them; rewritten by the server when the table"
                    + " changes.\n";
    private static final int MAX_BYTES = 4 << 20;

    /** Copies the list. */
    public KnownNodes {
        nodes = List.copyOf(nodes);
    }

    /**
     * One row of the node table.
     *
     * @param id the node id
     * @param name the unique node name
     * @param host the host to which other nodes connect
     * @param port the port to which other nodes connect
     * @param lifetime the lifetime of the node's entry in the node table
     */
    public record Row(NodeId id, String name, String host, int port, Lifetime lifetime) {

        /** Creates the row of a node. */
        public static Row of(Node node) {
            return new Row(node.id(), node.name(), node.host(), node.port(), node.lifetime());
        }

        /** Returns {@code host:port}, with an IPv6 address in brackets. */
        public String address() {
            return Node.address(host, port);
        }

        private String text() {
            return "node " + id + " " + name + " " + host + " " + port + " "
                    + lifetime.name().toLowerCase(Locale.ROOT) + "\n";
        }

        private static Row parse(String text) {
            List<String> fields = List.of(text.split(" ", -1));
            return Row.of(new Node(
                    NodeId.parse(fields.get(0)),
                    fields.get(1),
                    fields.get(2),
                    Integer.parseInt(fields.get(3)),
                    Lifetime.valueOf(fields.get(4).toUpperCase(Locale.ROOT)),
                    Votes.AUTO,
                    false,
                    true,
                    false));
        }
    }

    /** Returns the path of the file in a data directory. */
    public static Path file(Path directory) {
        return directory.resolve(NAME);
    }

    /** Writes the file to a data directory, under a temporary name first. If that fails, the previous file remains. */
    public void write(Path directory) throws IOException {
        var text = new StringBuilder(HEAD)
                .append("cluster ")
                .append(clusterId)
                .append("\nname ")
                .append(cluster)
                .append("\nself ")
                .append(self)
                .append("\nversion ")
                .append(version)
                .append("\nat ")
                .append(at)
                .append("\nsecurity ")
                .append(security)
                .append('\n');
        nodes.forEach(row -> text.append(row.text()));
        Path unfinished = directory.resolve(UNFINISHED);
        try {
            Files.writeString(unfinished, text);
            BusyFiles.move(
                    unfinished, file(directory), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            BusyFiles.deleteIfExists(unfinished); // free the space for other files
            throw e;
        }
    }

    /**
     * Reads the file from a data directory, skipping malformed lines. Needs neither the directory lock nor write
     * access.
     */
    public static Optional<KnownNodes> read(Path directory) {
        Path file = file(directory);
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                return Optional.empty();
            }
            return new Parser()
                    .parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Parses each line independently, so that an unreadable line affects nothing else. */
    private static final class Parser {

        private Optional<UUID> clusterId = Optional.empty();
        private String cluster = "";
        private String self = "";
        private long version;
        private Instant at = Instant.EPOCH;
        private String security = "";
        private final List<Row> nodes = new ArrayList<>();

        Optional<KnownNodes> parse(List<String> lines) {
            for (String line : lines) {
                try {
                    take(line);
                } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
                    // Skip the line; the file is only informational.
                }
            }
            return clusterId.map(id -> new KnownNodes(id, cluster, self, version, at, security, nodes));
        }

        private void take(String line) {
            int space = line.indexOf(' ');
            String value = line.substring(space + 1);
            switch (line.substring(0, Math.max(0, space))) {
                case "cluster" -> clusterId = Optional.of(UUID.fromString(value));
                case "name" -> cluster = value;
                case "self" -> self = value;
                case "version" -> version = Long.parseLong(value);
                case "at" -> at = Instant.parse(value);
                case "security" -> security = value;
                case "node" -> nodes.add(Row.parse(value));
                default -> {
                    // a comment line, or a key from a newer version
                }
            }
        }
    }
}
