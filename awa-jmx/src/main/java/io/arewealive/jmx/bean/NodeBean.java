package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.jmx.shape.StatusView;
import io.arewealive.node.Node;
import io.arewealive.status.NodeStatus;
import java.util.function.Supplier;

/** The MBean for a single node, for monitoring systems that can read only simple attributes. */
final class NodeBean {

    private NodeBean() {}

    static OpenBean<NodeStatus> of(Node row, Supplier<StatusView> statusViews) {
        return OpenBean.<NodeStatus>describe("The status of a node as observed by the reporting node.", () -> {
                    var view = statusViews.get();
                    return view.node(row.id()).orElseGet(() -> notPublished(row, view));
                })
                .attributes(Shapes.NODE_STATUS)
                .build();
    }

    /**
     * Returns a placeholder status for a node that is in the node table but not yet in the published status. The table
     * and the status are not updated atomically.
     */
    private static NodeStatus notPublished(Node row, StatusView view) {
        return NodeStatus.unknown(
                row.id(),
                row.name(),
                row.host(),
                row.port(),
                row.lifetime(),
                view.status().takenAt(),
                "not in the published status");
    }
}
