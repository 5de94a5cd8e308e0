package io.arewealive.jmx.bean;

import io.arewealive.jmx.shape.StatusView;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.ObjectName;

/**
 * Registers, renames and unregisters the per-node MBeans as the node table changes.
 *
 * <p>If there are more nodes than the limit allows, existing MBeans are kept, and the remaining nodes get an MBean when
 * a slot becomes free. Access is guarded by the lock of {@link Beans}, except for {@link #nodesWithoutBean}.
 */
final class NodeBeans {

    private static final long NEVER = -1;

    private final NodeTable table;
    private final Supplier<StatusView> statusViews;
    private final RegisteredBeans registry;
    private final int maxBeans;
    private final Map<NodeId, RegisteredNode> beans = new HashMap<>();
    private long lastVersion = NEVER;
    private ChangeHash lastHash = ChangeHash.EMPTY;
    private volatile int nodesWithoutBean;

    /**
     * A registered per-node MBean.
     *
     * @param node the node's name at the time of registration
     * @param name the name of the MBean
     */
    private record RegisteredNode(String node, ObjectName name) {}

    NodeBeans(NodeTable table, Supplier<StatusView> statusViews, RegisteredBeans registry, int max) {
        this.table = table;
        this.statusViews = statusViews;
        this.registry = registry;
        this.maxBeans = max;
    }

    /** Returns the number of nodes without an MBean. Thread-safe. */
    int nodesWithoutBean() {
        return nodesWithoutBean;
    }

    /** Forgets all per-node MBeans. Called after {@link Beans} has unregistered them. */
    void reset() {
        beans.clear();
        lastVersion = NEVER;
    }

    /** Returns true if the MBeans are up to date with the node table. */
    boolean isCurrent() {
        return table.version() == lastVersion && table.hash().equals(lastHash);
    }

    /** Updates the MBeans if the node table has changed. */
    void update(BeanNames names) {
        if (isCurrent()) {
            return;
        }
        long version = table.version();
        var hash = table.hash();
        var rows = table.list();
        removeStale(rows);
        for (var row : rows) {
            if (beans.size() >= maxBeans) {
                break;
            }
            if (!beans.containsKey(row.id())) {
                var name = names.ofNode(row.name());
                registry.add(name, NodeBean.of(row, statusViews));
                beans.put(row.id(), new RegisteredNode(row.name(), name));
            }
        }
        nodesWithoutBean = rows.size() - beans.size();
        lastVersion = version;
        lastHash = hash;
    }

    private void removeStale(List<Node> rows) {
        var wanted = new HashMap<NodeId, String>();
        rows.forEach(row -> wanted.put(row.id(), row.name()));
        beans.entrySet().removeIf(bean -> {
            boolean stale = !bean.getValue().node().equals(wanted.get(bean.getKey()));
            if (stale) {
                registry.remove(bean.getValue().name());
            }
            return stale;
        });
    }
}
