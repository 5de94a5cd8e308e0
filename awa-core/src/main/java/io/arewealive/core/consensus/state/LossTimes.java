package io.arewealive.core.consensus.state;

import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The observed times of losses that occurred while the cluster had no quorum. The log dates a loss by the leader's
 * decision, which is too late in that case. The times are kept in one record of the key-value store, with a line for
 * each loss.
 */
public record LossTimes(List<Loss> losses) {

    /** The key of the record. */
    public static final String KEY = KvKeys.OWN + "loss-times";

    /** The maximum number of losses in the record. Further losses keep the time of the leader's decision. */
    public static final int MAX_LOSSES = 100;

    private static final Pattern LINE =
            Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) (\\d{1,18}) (\\d{1,18})");

    /**
     * The loss of one node.
     *
     * @param recordedMillis the time of the leader's decision, which tells this loss from other losses of the node
     * @param observedMillis when a surviving node observed the loss
     */
    public record Loss(NodeId node, long recordedMillis, long observedMillis) {}

    /** Copies the list. */
    public LossTimes {
        losses = List.copyOf(losses);
    }

    /** Reads the record. Malformed lines are ignored. */
    public static LossTimes of(ClusterState state) {
        String text = state.kv().find(KEY).map(entry -> entry.value().text()).orElse("");
        return new LossTimes(text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Loss(
                        NodeId.parse(line.group(1)), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))))
                .toList());
    }

    /** Returns when the loss that the leader has recorded at the given time was observed. */
    public Optional<Instant> observed(NodeId node, long recordedMillis) {
        return losses.stream()
                .filter(loss -> loss.node().equals(node) && loss.recordedMillis() == recordedMillis)
                .findFirst()
                .map(loss -> Instant.ofEpochMilli(loss.observedMillis()));
    }

    /** Returns the write that adds losses to the record, and drops the oldest ones if the record is full. */
    public KvWrite adding(List<Loss> added) {
        String text = Stream.concat(added.stream(), losses.stream())
                .limit(MAX_LOSSES)
                .map(loss -> loss.node() + " " + loss.recordedMillis() + " " + loss.observedMillis())
                .collect(Collectors.joining("\n"));
        return new KvWrite.Set(KEY, KvValue.of(text), 0);
    }
}
