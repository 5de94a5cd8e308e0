package io.arewealive.benchmarks.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows the states that a server writes to its log. Unlike a JMX connection, this costs the server nothing. The first contact with another node is
 * logged only at debug level.
 */
public final class ServerLog {
    private static final Pattern STATE =
            Pattern.compile("(\\S+) INFO +node=\\S+ (\\S+) (?:is|has) (online|suspect|offline|left)(: .*)?");
    private static final Pattern FIRST_CONTACT = Pattern.compile("(\\S+) DEBUG +node=\\S+ event=\\d+ (\\S+) is online");
    private static final Pattern LEADER =
            Pattern.compile("\\S+ INFO +node=\\S+ (\\S+) is the (?:Raft )?leader in term \\d+");

    private final Path file;
    private final Map<String, Change> latest = new HashMap<>();
    private long position;
    private Optional<Instant> joined = Optional.empty();
    private String leader = "";
    private int losses;
    private boolean isSlowedDown;

    private record Change(String state, Instant time) {}

    ServerLog(Path file) {
        this.file = file;
    }

    /** Reads the lines that were completed since the last call. */
    public void update() {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] added = new byte[Math.toIntExact(in.length() - position)];
            in.seek(position);
            in.readFully(added);
            String text = new String(added, StandardCharsets.ISO_8859_1);
            int end = text.lastIndexOf('\n') + 1;
            position += end;
            text.substring(0, end).lines().forEach(this::parse);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void parse(String line) {
        Matcher state = STATE.matcher(line);
        if (state.matches()) {
            latest.put(state.group(2), new Change(state.group(3), Instant.parse(state.group(1))));
            losses += state.group(3).equals("offline") ? 1 : 0;
        }
        Matcher contact = FIRST_CONTACT.matcher(line);
        if (contact.matches() && since(contact.group(2), "online").isEmpty()) {
            latest.put(contact.group(2), new Change("online", Instant.parse(contact.group(1))));
        }
        if (line.contains("failure detection is ")) {
            isSlowedDown = line.contains("slowed down");
        }
        if (line.contains(" joined cluster=")) {
            joined = Optional.of(Instant.parse(line.substring(0, line.indexOf(' '))));
        }
        Matcher elected = LEADER.matcher(line);
        if (elected.matches()) {
            leader = elected.group(1);
        }
    }

    /** Returns since when the server has shown a node in this state; empty if it shows another one. */
    public Optional<Instant> since(String node, String state) {
        return Optional.ofNullable(latest.get(node))
                .filter(change -> change.state().equals(state))
                .map(Change::time);
    }

    /** Returns when a cluster has admitted the server. */
    public Optional<Instant> joined() {
        return joined;
    }

    /** Returns the name of the last Raft leader. */
    public String leader() {
        return leader;
    }

    /** Returns whether the server has slowed down its failure detection after false alarms. */
    public boolean isSlowedDown() {
        return isSlowedDown;
    }

    /** Returns how often the server has shown a node as offline. */
    public int losses() {
        return losses;
    }
}
