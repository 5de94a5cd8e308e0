package io.arewealive.core.consensus.step;

import io.arewealive.event.Event;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeChange;
import java.util.List;

/**
 * The changes that bring the database up to date, written in one transaction.
 *
 * @param lastApplied the log index that the database reaches; unchanged if there are only local events
 * @param version version of the node table at that index
 * @param hash hash of the change list at that version
 * @param floor changes up to and including this version may be deleted
 * @param changes applied to the rows and stored, in ascending order
 * @param events events of both streams, in ascending order within each
 */
public record StoreBatch(
        long lastApplied, long version, ChangeHash hash, long floor, List<NodeChange> changes, List<Event> events) {

    /** Copies the events. The changes must be immutable: a copy would decode them on the loop. */
    public StoreBatch {

        events = List.copyOf(events);
    }
}
