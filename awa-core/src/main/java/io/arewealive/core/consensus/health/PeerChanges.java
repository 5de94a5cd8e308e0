package io.arewealive.core.consensus.health;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Derives the events for one peer listener from successive node tables. Not thread-safe. */
public final class PeerChanges {
    private static final int MAX_DEPARTURES = 1_000;

    /** The nodes that the listener believes to be online, as it last saw them. */
    private Map<NodeId, NodeStatus> known = Map.of();

    /** The rows of nodes that have left or were lost. A row may be deleted before a slow listener gets to see it. */
    private final Map<NodeId, NodeStatus> departures = new BoundedMap<>(MAX_DEPARTURES);

    private List<NodeStatus> latest = List.of();

    /** Records the current nodes. Returns true if {@link #take} has events. */
    public boolean observe(List<NodeStatus> nodes) {
        latest = nodes;
        for (NodeStatus node : nodes) {
            if (isPresent(node)) {
                departures.remove(node.id());
            } else if (known.containsKey(node.id())) {
                departures.put(node.id(), node);
            }
        }
        return !events().isEmpty();
    }

    /** Returns the changes since the previous call. */
    public List<PeerEvent> take() {
        List<PeerEvent> events = events();
        known = present();
        departures.clear();
        return events;
    }

    private List<PeerEvent> events() {
        Map<NodeId, NodeStatus> present = present();
        List<PeerEvent> events = new ArrayList<>();
        known.forEach((id, before) -> {
            if (!present.containsKey(id)) {
                NodeStatus last = departures.getOrDefault(id, before);
                events.add(new PeerEvent(
                        last.state() == NodeState.OFFLINE ? PeerEvent.Type.LOST : PeerEvent.Type.LEFT, last));
            }
        });
        present.forEach(
                (id, node) -> changesOf(known.get(id), node).forEach(type -> events.add(new PeerEvent(type, node))));
        return events;
    }

    private Map<NodeId, NodeStatus> present() {
        Map<NodeId, NodeStatus> present = new LinkedHashMap<>();
        latest.stream().filter(PeerChanges::isPresent).forEach(node -> present.put(node.id(), node));
        return present;
    }

    private static boolean isPresent(NodeStatus node) {
        return node.state() == NodeState.ONLINE || node.state() == NodeState.SUSPECT;
    }

    private static List<PeerEvent.Type> changesOf(@Nullable NodeStatus previous, NodeStatus node) {
        if (previous == null) {
            return List.of(PeerEvent.Type.JOINED);
        }
        NodeInfo before = previous.info();
        NodeInfo now = node.info();
        List<PeerEvent.Type> types = new ArrayList<>();
        if (!before.tags().equals(now.tags()) || !before.release().equals(now.release())) {
            types.add(PeerEvent.Type.TAGS_CHANGED);
        }
        if (before.health() != now.health()
                || before.isReady() != now.isReady()
                || !before.failingChecks().equals(now.failingChecks())) {
            types.add(PeerEvent.Type.HEALTH_CHANGED);
        }
        return types;
    }
}
