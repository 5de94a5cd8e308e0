package io.arewealive.core.consensus.step;

import io.arewealive.event.Event;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeChange;
import java.util.List;

/**
 * The changes that bring the SQL store up to date, written in one transaction.
 *
 * @param lastApplied the log index that the store reaches; unchanged if there are only local events
 * @param version version of the node table at that index
 * @param hash hash of the change list at that version
 * @param floor changes up to and including this version may be deleted
 * @param changes the node table changes to apply to the rows and to store, in ascending order
 * @param events the cluster events and local events, each stream in ascending order
 */
public record StoreBatch(
        long lastApplied, long version, ChangeHash hash, long floor, List<NodeChange> changes, List<Event> events) {

    /**
     * Copies the events. The changes are not copied, because that would decode them on the loop, so their list must be
     * immutable.
     */
    public StoreBatch {

        events = List.copyOf(events);
    }
}
