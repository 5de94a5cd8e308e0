package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.step.DescriptionMessage.Published;
import io.arewealive.core.consensus.step.DescriptionMessage.Update;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The latest known description of each node, including this node. Changes are numbered, so that peers can follow them. */
public final class DescriptionDirectory {
    private static final int MAX_ENTRIES = 2 * NodeTableState.MAX_NODES;

    /** How long a description is kept while its node has no row. The description may arrive before the row does. */
    private static final long UNLISTED_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<NodeId, Stored> entries = new HashMap<>();
    private final Set<NodeId> listed = new HashSet<>();
    private final Set<NodeId> forgotten = BoundedMap.set(NodeTableState.MAX_NODES);
    private long lastChange;
    private long announced;

    private record Stored(Published published, long change, long atNanos) {}

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public Optional<Published> find(NodeId node) {
        return Optional.ofNullable(entries.get(node)).map(Stored::published);
    }

    public List<NodeDescription> descriptions() {
        return entries.values().stream()
                .map(each -> each.published().description())
                .toList();
    }

    /** Stores a description, unless a description with the same or a later stamp is known. Returns true if it was stored. */
    public boolean add(Published published, long nanos) {
        Stored known = entries.get(published.node());
        boolean isNew = known == null
                ? entries.size() < MAX_ENTRIES
                : published.stamp() > known.published().stamp();
        if (isNew) {
            entries.put(published.node(), new Stored(published, ++lastChange, nanos));
        }
        return isNew;
    }

    /** Returns the number of the latest change that has been sent to the peers. Heartbeats carry this number. */
    public long announced() {
        return announced;
    }

    public boolean hasUnannouncedChanges() {
        return announced < lastChange;
    }

    /** Returns the messages with the changes that have not been sent yet, and records them as sent. */
    public List<Update> announce() {
        List<Update> updates = changesAfter(announced);
        announced = lastChange;
        return updates;
    }

    /** Returns the messages that bring a peer from the given change up to date. There is always at least one. */
    public List<Update> changesAfter(long change) {
        List<Stored> changed = entries.values().stream()
                .filter(each -> each.change() > change)
                .sorted(Comparator.comparingLong(Stored::change))
                .toList();
        List<Update> updates = new ArrayList<>();
        long after = change;
        int from = 0;
        do {
            int to = Math.min(changed.size(), from + Update.MAX_CHANGED);
            long upTo = to == changed.size() ? lastChange : changed.get(to - 1).change();
            updates.add(new Update(
                    after,
                    upTo,
                    changed.subList(from, to).stream().map(Stored::published).toList()));
            after = upTo;
            from = to;
        } while (from < changed.size());
        return updates;
    }

    /**
     * Removes the descriptions of deleted nodes. Returns true if a node whose description was removed earlier has a row
     * again, so that the description must be fetched again.
     */
    public boolean retain(Set<NodeId> table, long nanos) {
        for (Stored each : List.copyOf(entries.values())) {
            NodeId node = each.published().node();
            if (!table.contains(node) && (listed.contains(node) || nanos - each.atNanos() > UNLISTED_NANOS)) {
                entries.remove(node);
                forgotten.add(node);
            }
        }
        listed.clear();
        listed.addAll(table);
        return forgotten.removeIf(table::contains);
    }
}
