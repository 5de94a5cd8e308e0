package io.arewealive.core.consensus.bootstrap;

import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/**
 * The configured nodes that bootstrap a cluster together.
 *
 * @param places their addresses, without duplicates and sorted, so that the configured order does not matter
 * @param expected if present, the addresses stand for any number of nodes, and this many of them must agree
 * @param promise this node's stored Paxos promise
 */
public record BootstrapMembers(List<String> places, Optional<Integer> expected, BootstrapPromise promise) {

    /** Creates a list with one address for each node. */
    public BootstrapMembers(List<String> places, BootstrapPromise promise) {
        this(places, Optional.empty(), promise);
    }

    /** Normalizes and sorts the addresses. */
    public BootstrapMembers {
        places = places.stream()
                .map(place -> place.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns an id that identifies this list of addresses. */
    UUID list() {
        return UUID.nameUUIDFromBytes(
                (String.join(",", places) + expected.map(count -> " " + count).orElse(""))
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the number of votes required for a decision, if the addresses resolve to this number of hosts. */
    int quorum(int resolvedHosts) {
        return expected.map(count -> Math.max(count, resolvedHosts / 2 + 1)).orElse(places.size() / 2 + 1);
    }

    /**
     * Returns the name under which a node's vote is counted: its address in the list, or its node id if the list does
     * not name individual nodes.
     */
    String voterOf(NodeId node, int place) {
        return expected.isPresent() ? node.toString() : places.get(place);
    }

    /**
     * Returns the position of a node in the seed list, given the node's addresses; empty if the node is not listed. If
     * only a number of nodes is configured, every node has position 0.
     */
    Optional<Integer> placeOf(Set<String> addresses) {
        if (expected.isPresent()) {
            return Optional.of(0);
        }
        OptionalInt first = addresses.stream()
                .mapToInt(address -> places.indexOf(address.toLowerCase(Locale.ROOT)))
                .filter(place -> place >= 0)
                .min();
        return first.isPresent() ? Optional.of(first.getAsInt()) : Optional.empty();
    }
}
