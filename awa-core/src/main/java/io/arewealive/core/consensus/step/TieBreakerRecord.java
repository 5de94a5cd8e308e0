package io.arewealive.core.consensus.step;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The record in the tie-breaker, which says whether both nodes of a two-node cluster decide together or one of them
 * decides alone. It contains none of the cluster's data.
 *
 * @param number incremented with each change
 * @param epoch the log epoch that the record applies to; a record of an earlier epoch is irrelevant
 * @param starts the two nodes, each with its latest known {@link io.arewealive.core.consensus.raft.Incarnation} when
 *     the record was written
 * @param alone the node that decides without the other; empty if both are needed
 */
public record TieBreakerRecord(long number, Epoch epoch, NavigableMap<NodeId, Long> starts, Optional<NodeId> alone) {

    private static final String FORMAT = "1";
    private static final String BOTH = "both";
    private static final int WORDS = 6;

    /** Validates the values and copies the map. */
    public TieBreakerRecord {
        starts = Collections.unmodifiableNavigableMap(new TreeMap<>(starts));
        if (number < 1 || starts.size() != 2 || !alone.map(starts::containsKey).orElse(true)) {
            throw new IllegalArgumentException("invalid tie-breaker record: " + number + " " + starts + " " + alone);
        }
    }

    /** Returns true if this record applies to the given two nodes. */
    public boolean isOf(Set<NodeId> pair) {
        return starts.keySet().equals(pair);
    }

    /** Returns true if the two records are equal apart from their numbers. */
    public boolean hasSameContent(TieBreakerRecord other) {
        return equals(new TieBreakerRecord(number, other.epoch, other.starts, other.alone));
    }

    /** Encodes the record, except its number, as one human-readable line. */
    public String text() {
        List<String> words = new ArrayList<>(
                List.of(FORMAT, Long.toString(epoch.number()), epoch.origin().toString()));
        starts.forEach((node, start) -> words.add(node.value() + "=" + Long.toHexString(start)));
        words.add(alone.map(node -> node.value().toString()).orElse(BOTH));
        return String.join(" ", words);
    }

    /**
     * Parses a line that {@link #text} produced.
     *
     * @throws IllegalArgumentException if the text has another format, for example because a newer version wrote it
     */
    public static TieBreakerRecord of(long number, String text) {
        String[] words = text.trim().split(" ", -1);
        if (words.length != WORDS || !words[0].equals(FORMAT)) {
            throw new IllegalArgumentException(
                    "this version of AWA does not support the format of the tie-breaker record: " + text);
        }
        var starts = new TreeMap<NodeId, Long>();
        for (int i = 3; i < WORDS - 1; i++) {
            int mark = words[i].indexOf('=');
            starts.put(
                    NodeId.parse(words[i].substring(0, Math.max(0, mark))),
                    Long.parseUnsignedLong(words[i].substring(mark + 1), 16));
        }
        String alone = words[WORDS - 1];
        return new TieBreakerRecord(
                number,
                new Epoch(Long.parseLong(words[1]), UUID.fromString(words[2])),
                starts,
                alone.equals(BOTH) ? Optional.empty() : Optional.of(NodeId.parse(alone)));
    }
}
