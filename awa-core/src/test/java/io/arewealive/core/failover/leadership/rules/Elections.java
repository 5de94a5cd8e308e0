package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.PreviousHolder;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Builds the input of the rules from short texts. The nodes are a, b and c; a is this one. */
final class Elections {
    private Elections() {}

    static NodeId id(char node) {
        return new NodeId(new UUID(1, node));
    }

    /**
     * Each text describes one leadership, named 0, 1 and so on. Its words are the candidates with their traits: {@code *} holds it, {@code <} held it
     * last, {@code +} has a higher priority, {@code !} has a failed task, {@code ?} has no task, {@code g} states the group. The traits of nodes are
     * {@code m} for maintenance, {@code x} for offline, {@code r} for the Raft leader, and {@code F}, {@code I} or {@code A} for a fit,
     * impaired or avoided node.
     */
    static ClusterSnapshot of(String... leaderships) {
        SortedMap<String, LeadershipState> states = new TreeMap<>();
        Map<NodeId, ObservedNode> nodes = new TreeMap<>();
        for (String text : leaderships) {
            List<String> words = List.of(text.trim().split(" ", -1));
            words.forEach(word -> nodes.putIfAbsent(
                    id(word.charAt(0)),
                    new ObservedNode(
                            word.substring(0, 1),
                            !word.contains("x"),
                            word.contains("r"),
                            word.contains("m"),
                            false,
                            fitness(word))));
            long token = states.size() + 1L;
            states.put(
                    Integer.toString(states.size()),
                    new LeadershipState(
                            find(words, "*").map(holder -> new HeldLease(holder, token, 1)),
                            words.stream().map(Elections::candidate).toList(),
                            find(words, "<").map(holder -> new PreviousHolder(holder, LeadershipEnd.RELEASED)),
                            Optional.empty()));
        }
        return new ClusterSnapshot(id('a'), "a", true, states, nodes, true);
    }

    static Candidate candidate(String word) {
        return new Candidate(
                id(word.charAt(0)),
                word.substring(0, 1),
                word.contains("+") ? 1 : 0,
                !word.contains("?"),
                word.contains("g") ? "g" : "",
                word.contains("!") ? "failed" : "",
                "");
    }

    static LeaderRecord holder(char node, long start) {
        return new LeaderRecord(
                id(node),
                String.valueOf(node),
                start,
                "proof of " + node,
                Instant.EPOCH,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    private static Fitness fitness(String word) {
        return Stream.of(Fitness.values())
                .filter(each -> word.contains(each.name().substring(0, 1)))
                .findAny()
                .orElse(Fitness.UNKNOWN);
    }

    private static Optional<LeaderRecord> find(List<String> words, String trait) {
        return words.stream().filter(word -> word.contains(trait)).findAny().map(word -> holder(word.charAt(0), 1));
    }
}
