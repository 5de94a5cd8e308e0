package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.arewealive.jmx.Server;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of one server's node table, taken while no client writes.
 *
 * @param version version of the table
 * @param hash hash of the change list
 * @param table all rows
 * @param changes all changes, beginning with the first
 */
record Picture(long version, ChangeHash hash, Set<Node> table, List<NodeChange> changes) {

    private static final int PAGE = 500;

    static Picture of(LaunchedServer node) {
        return of(node, List.of());
    }

    /** Reads only the changes after the known ones. The hash chain shows whether they belong together. */
    static Picture of(LaunchedServer node, List<NodeChange> known) {
        try (Server server = node.connect()) {
            NodeTable nodes = server.nodes();
            List<NodeChange> changes = new ArrayList<>(known);
            long version = nodes.version();
            while (changes.size() < version) {
                ChangesSince since = nodes.changesSince(changes.size(), PAGE);
                changes.addAll(
                        assertInstanceOf(ChangesSince.Changes.class, since).changes());
            }
            return new Picture(version, nodes.hash(), new HashSet<>(nodes.list()), List.copyOf(changes));
        }
    }

    /**
     * Asserts that the changes have the versions 1 to n without gaps, that each is chained to its predecessor, and that together they
     * produce the table.
     */
    Picture assertConsistent(String name) {
        ChangeHash previous = ChangeHash.EMPTY;
        Map<NodeId, Node> replayed = new HashMap<>();
        for (int i = 0; i < changes.size(); i++) {
            NodeChange change = changes.get(i);
            assertEquals(i + 1, change.version(), name);
            assertEquals(previous, change.previousHash(), () -> name + ": " + change);
            previous = change.hash();
            change.data().ifPresentOrElse(row -> replayed.put(row.id(), row), () -> replayed.remove(change.nodeId()));
        }
        assertEquals(version, changes.size(), name);
        assertEquals(hash, previous, name);
        assertEquals(table, new HashSet<>(replayed.values()), name);
        return this;
    }
}
