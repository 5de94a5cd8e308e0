package io.arewealive.core.consensus.nodetable;

import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;

/** An edit of the node table, as stored in the log. */
public sealed interface TableEdit {

    /** An operator adds a row. */
    record Add(Node node) implements TableEdit {}

    /**
     * An operator changes a row, which pins it: the node's announcements no longer change its name, host and port. An
     * edit without values unpins the row.
     */
    record Update(NodeId id, NodeEdit edit) implements TableEdit {}

    /** An operator adds a node to the voters or removes it. */
    record SetVoter(NodeId id, boolean isVoter) implements TableEdit {}

    /**
     * An operator or the leader deletes a row.
     *
     * @param force whether to delete the row even if the node is alive
     */
    record Delete(NodeId id, boolean force) implements TableEdit {}

    /**
     * A node announces its name and address.
     *
     * @param replace whether it permanently replaces an offline node of the same name
     */
    record Announce(Node node, boolean replace) implements TableEdit {

        /** Creates an announcement that replaces no other node. */
        public Announce(Node node) {
            this(node, false);
        }
    }
}
