package io.arewealive.test;

import io.arewealive.core.consensus.health.PeerChanges;
import io.arewealive.part.Registration;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import io.arewealive.status.PeerListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The peer listeners of an in-memory node, which is its own only peer. Callers must hold the node's monitor. */
final class InMemoryPeers {

    private final NodeContext node;
    private final Supplier<List<NodeStatus>> nodes;
    private final Map<PeerChanges, PeerListener> listeners = new LinkedHashMap<>();

    InMemoryPeers(NodeContext node, Supplier<List<NodeStatus>> nodes) {
        this.node = node;
        this.nodes = nodes;
    }

    Registration add(PeerListener listener) {
        node.requireOpen();
        var changes = new PeerChanges();
        listeners.put(changes, listener);
        publishChanges();
        return () -> node.change(() -> listeners.remove(changes));
    }

    void removeAll() {
        listeners.clear();
    }

    void publishChanges() {
        listeners.forEach((changes, listener) -> {
            if (changes.observe(nodes.get())) {
                changes.take().forEach(event -> node.notifyLater(() -> deliver(changes, listener, event)));
            }
        });
    }

    private void deliver(PeerChanges changes, PeerListener listener, PeerEvent event) {
        if (node.read(() -> listeners.containsKey(changes))) {
            listener.onEvent(event);
        }
    }
}
