package io.arewealive.junit;

import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Decides which nodes receive each other's messages. Thread-safe. */
final class Network {

    private final Map<NodeId, String> names = new ConcurrentHashMap<>();
    private volatile Set<String> side = Set.of();

    void add(NodeId id, String name) {
        names.put(id, name);
    }

    /** Partitions these nodes from all other nodes. An empty set heals the partition. */
    void separate(Set<String> nodes) {
        side = Set.copyOf(nodes);
    }

    boolean connects(String one, String other) {
        Set<String> current = side;
        return current.contains(one) == current.contains(other);
    }

    boolean delivers(NodeId sender, String receiver) {
        String name = names.get(sender);
        return name == null || connects(name, receiver);
    }
}
