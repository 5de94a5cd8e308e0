package io.arewealive.core.consensus.step;

import io.arewealive.event.Event;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import java.util.List;

/**
 * The complete content of the SQL store, used to fill an empty store or replace a damaged one.
 *
 * @param lastApplied log index of this state
 * @param version version of the node table
 * @param hash hash of the change list
 * @param floor the compaction floor: {@code changes} begin after it
 * @param nodes all rows of the node table
 * @param changes the stored changes, in ascending order
 * @param events the stored cluster events, in ascending order
 */
public record StoreImage(
        long lastApplied,
        long version,
        ChangeHash hash,
        long floor,
        List<Node> nodes,
        List<NodeChange> changes,
        List<Event> events) {

    /**
     * Copies the nodes and events. The changes are not copied, because that would decode them on the loop, so their
     * list must be immutable.
     */
    public StoreImage {
        nodes = List.copyOf(nodes);

        events = List.copyOf(events);
    }
}
