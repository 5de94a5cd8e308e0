package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.AuthorCodec;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The maintenance windows of single nodes and of the whole cluster. Part of the replicated state: deterministic,
 * without a clock. Called from the loop only.
 */
public final class Maintenances {

    private final Map<NodeId, Window> nodes = new TreeMap<>();

    /**
     * The nodes whose maintenance windows are independent of the cluster-wide window: they take precedence over it and
     * do not end with it. Windows that earlier versions started are not independent.
     */
    private final Set<NodeId> independent = new TreeSet<>();

    private Optional<Window> cluster = Optional.empty();

    private record Window(long sinceMillis, long untilMillis, String author, String reason) {

        boolean isActive(long timeMillis) {
            return timeMillis < untilMillis;
        }

        MaintenanceWindow toPublicWindow(boolean wholeCluster) {
            return new MaintenanceWindow(
                    wholeCluster, Instant.ofEpochMilli(sinceMillis), Instant.ofEpochMilli(untilMillis), author, reason);
        }

        void write(WireWriter out) {
            out.i64(sinceMillis).i64(untilMillis).text(author).text(reason);
        }

        static Window read(WireReader in) {
            return new Window(in.i64(), in.i64(), AuthorCodec.read(in), in.text(Command.MAX_REASON));
        }
    }

    /**
     * Returns the maintenance window that applies to a node at this time. If both the node and the whole cluster have a
     * window, the node's window applies if it is independent or ends later.
     */
    public Optional<MaintenanceWindow> of(NodeId node, long timeMillis) {
        Optional<Window> own = Optional.ofNullable(nodes.get(node)).filter(window -> window.isActive(timeMillis));
        Optional<Window> whole = cluster.filter(window -> window.isActive(timeMillis));
        boolean isOwn = own.isPresent()
                && (whole.isEmpty()
                        || isIndependent(node)
                        || own.get().untilMillis() > whole.get().untilMillis());
        return isOwn
                ? own.map(window -> window.toPublicWindow(false))
                : whole.map(window -> window.toPublicWindow(true));
    }

    /** Returns the maintenance window of the whole cluster at this time. */
    public Optional<MaintenanceWindow> ofCluster(long timeMillis) {
        return cluster.filter(window -> window.isActive(timeMillis)).map(window -> window.toPublicWindow(true));
    }

    public boolean isInMaintenance(NodeId node, long timeMillis) {
        return of(node, timeMillis).isPresent();
    }

    /**
     * Returns true if the node has a maintenance window that can be ended while the whole cluster is in maintenance.
     */
    public boolean isIndependent(NodeId node) {
        return independent.contains(node);
    }

    /** Marks the window of a node as independent. */
    void makeIndependent(NodeId node) {
        independent.add(node);
    }

    List<NodeId> independent() {
        return List.copyOf(independent);
    }

    /** Starts a maintenance window, or replaces the existing one. Without a node, it applies to the whole cluster. */
    void begin(Optional<NodeId> node, long timeMillis, long forMillis, String author, String reason) {
        var window = new Window(timeMillis, timeMillis + forMillis, author, reason);
        node.ifPresentOrElse(id -> nodes.put(id, window), () -> cluster = Optional.of(window));
    }

    /**
     * Ends the maintenance window of a node, or the cluster-wide window if {@code node} is empty. Returns true if there
     * was a window.
     *
     * <p>Ending the cluster-wide window also ends all node windows that are not {@link #independent}. If {@code node}
     * is empty and no cluster-wide window is active, all node windows end.
     */
    boolean end(Optional<NodeId> node, long timeMillis) {
        if (node.isPresent()) {
            independent.remove(node.get());
            return nodes.remove(node.get()) != null;
        }
        boolean any = !isEmpty();
        if (ofCluster(timeMillis).isEmpty()) {
            independent.clear();
        }
        cluster = Optional.empty();
        nodes.keySet().retainAll(independent);
        return any;
    }

    /**
     * Removes the expired maintenance windows and returns their nodes; an empty element stands for the whole cluster.
     */
    List<Optional<NodeId>> expire(long timeMillis) {
        List<Optional<NodeId>> expired = new ArrayList<>();
        nodes.forEach((id, window) -> {
            if (!window.isActive(timeMillis)) {
                expired.add(Optional.of(id));
            }
        });
        expired.forEach(id -> forget(id.orElseThrow()));
        if (cluster.filter(window -> !window.isActive(timeMillis)).isPresent()) {
            cluster = Optional.empty();
            expired.add(Optional.empty());
        }
        return expired;
    }

    /** Returns whether there is no window, not even an expired one. */
    public boolean isEmpty() {
        return nodes.isEmpty() && cluster.isEmpty();
    }

    /** Returns whether {@link #expire} would remove a maintenance window. */
    public boolean isAnyExpired(long timeMillis) {
        return cluster.filter(window -> !window.isActive(timeMillis)).isPresent()
                || nodes.values().stream().anyMatch(window -> !window.isActive(timeMillis));
    }

    void forget(NodeId node) {
        nodes.remove(node);
        independent.remove(node);
    }

    void write(WireWriter out) {
        out.optional(cluster, (w, window) -> window.write(w));
        out.list(
                nodes.entrySet(), (w, e) -> e.getValue().write(w.uuid(e.getKey().value())));
    }

    static Maintenances read(WireReader in) {
        var all = new Maintenances();
        all.cluster = in.optional(Window::read);
        in.list(NodeTableState.MAX_NODES, r -> Map.entry(new NodeId(r.uuid()), Window.read(r)))
                .forEach(e -> all.nodes.put(e.getKey(), e.getValue()));
        return all;
    }
}
