package io.arewealive.core.storage.log;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Incarnation;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The small text file that stores a node's identity. The file is written under a temporary name, synced and renamed.
 * Its last line is a checksum of all preceding lines.
 *
 * @param identity the identity of the node
 * @param hasLog true if a log was ever opened in this directory, so that a missing log can be detected later
 */
record IdentityFile(Identity identity, boolean hasLog) {

    static final String NAME = "identity";
    /**
     * The newest format version. The version that is written depends on the log's {@link Epoch}:
     *
     * <ul>
     *   <li>In the first epoch, version 1 is written, so that older software can still use the data directory.
     *   <li>In later epochs, version 2 is written, so that older software refuses the file. These epochs keep their log
     *       in another subdirectory.
     * </ul>
     */
    static final int VERSION = 2;

    /** The prefix of the line that holds the cluster id. The line exists only once the node belongs to a cluster. */
    static final String CLUSTER = "cluster.id = ";

    private static final String UNFINISHED = "identity.tmp";
    private static final int MAX_BYTES = 4096;
    private static final String CHECK = "check = ";
    private static final String BEFORE = "starts.before";

    static Optional<IdentityFile> read(Disk disk) throws IOException {
        if (!disk.list().contains(NAME)) {
            return Optional.empty();
        }
        String file = disk.name() + "/" + NAME;
        try {
            long size = disk.size(NAME);
            if (size > MAX_BYTES) {
                throw new DamagedException(
                        file, 0, "it has " + size + " bytes, but an identity has at most " + MAX_BYTES);
            }
            String text = new String(disk.read(NAME, 0, (int) size), StandardCharsets.UTF_8);
            return Optional.of(parse(file, text));
        } finally {
            disk.release(NAME);
        }
    }

    /** Reads the file without opening it for writing, so that another process may be using the directory. */
    static IdentityFile readUnlocked(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        try (InputStream in = Files.newInputStream(file)) {
            return parse(file.toString(), new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
        }
    }

    /** Writes the file, which is durable when this method returns. */
    void write(Disk disk) throws IOException {
        byte[] text = text().getBytes(StandardCharsets.UTF_8);
        AtomicFile.create(disk, UNFINISHED, NAME, file -> disk.write(file, 0, text, 0, text.length));
    }

    private String text() {
        StringBuilder text = new StringBuilder()
                .append("# Who this node is. Neither edit nor copy it: a copy is a second node with the same id.\n")
                .append("format = " + (identity.epoch().equals(Epoch.FIRST) ? 1 : VERSION) + "\n")
                .append("node = " + identity.node() + "\n");
        identity.clusterId().ifPresent(id -> text.append(CLUSTER + id + "\n"));
        if (!identity.epoch().equals(Epoch.FIRST)) {
            text.append("epoch = " + identity.epoch().number() + "\n")
                    .append("epoch.origin = " + identity.epoch().origin() + "\n");
        }
        text.append("cluster.name = " + identity.clusterName() + "\n")
                .append("incarnation = " + Incarnation.count(identity.incarnation()) + "\n");
        Incarnation.mark(identity.incarnation())
                .ifPresent(mark -> text.append(String.format(Locale.ROOT, "mark = %08x\n", mark)));
        List<Long> starts = identity.starts().numbers();
        if (starts.size() > 1) {
            text.append(BEFORE + " = ")
                    .append(starts.stream().skip(1).map(Long::toHexString).collect(Collectors.joining(" ")))
                    .append("\n");
        }
        text.append("log = " + hasLog + "\n");
        return text + CHECK + check(text.toString()) + "\n";
    }

    private static String check(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return String.format(Locale.ROOT, "%08x", SegmentBlock.checksum(0, 0, bytes, 0, bytes.length));
    }

    private static Epoch epoch(Map<String, String> values) {
        String number = values.get("epoch");
        return number == null
                ? Epoch.FIRST
                : new Epoch(Long.parseLong(number), UUID.fromString(values.getOrDefault("epoch.origin", "")));
    }

    private static IncarnationHistory starts(Map<String, String> values) {
        long count = Long.parseLong(values.getOrDefault("incarnation", ""));
        if (count == 0) {
            return IncarnationHistory.NONE;
        }
        // The "mark" entry holds the random part of the incarnation number. Files from early versions have neither this
        // entry nor a list of previous incarnations.
        String mark = values.get("mark");
        List<Long> starts = new ArrayList<>();
        starts.add(mark == null ? count : Incarnation.of(count, Integer.parseUnsignedInt(mark, 16)));
        if (values.containsKey(BEFORE)) {
            for (String start : values.get(BEFORE).split(" ", -1)) {
                starts.add(Long.parseUnsignedLong(start, 16));
            }
        }
        return new IncarnationHistory(starts);
    }

    private static IdentityFile parse(String file, String text) {
        int checkAt = text.lastIndexOf(CHECK);
        if (checkAt < 0 || !text.substring(checkAt).equals(CHECK + check(text.substring(0, checkAt)) + "\n")) {
            throw new DamagedException(file, Math.max(0, checkAt), "its checksum does not match the lines before it");
        }
        Map<String, String> values = new HashMap<>();
        for (String line : text.substring(0, checkAt).lines().toList()) {
            if (!line.startsWith("#")) {
                List<String> parts = List.of(line.split(" = ", 2));
                values.put(parts.get(0), parts.get(parts.size() - 1));
            }
        }
        try {
            int version = Integer.parseInt(values.getOrDefault("format", ""));
            if (version > VERSION) {
                throw new NewerFormatException(file, version, VERSION);
            }
            Identity identity = new Identity(
                    NodeId.parse(values.getOrDefault("node", "")),
                    Optional.ofNullable(values.get("cluster.id")).map(UUID::fromString),
                    values.getOrDefault("cluster.name", ""),
                    epoch(values),
                    starts(values));
            return new IdentityFile(identity, Boolean.parseBoolean(values.get("log")));
        } catch (IllegalArgumentException e) {
            throw new DamagedException(file, 0, "it cannot be read: " + e.getMessage());
        }
    }
}
