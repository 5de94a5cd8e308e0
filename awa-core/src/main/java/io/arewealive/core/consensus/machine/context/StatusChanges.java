package io.arewealive.core.consensus.machine.context;

import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** Tracks the changes since the last status snapshot was published. Called from the node's loop only. */
public final class StatusChanges {

    private final Set<NodeId> rows = new HashSet<>();
    private boolean affectsAllRows = true;
    private boolean isPresent = true;
    private boolean isUrgent = true;
    private boolean isTableEdited;

    /** Records a change that may affect the row of any node. */
    public void changed() {
        isPresent = true;
        affectsAllRows = true;
    }

    /** Records a change that may affect the row of any node, and requests publication in this step. */
    public void changedNow() {
        changed();
        hurry();
    }

    /**
     * Records that rows of the node table were edited. The status is then published in this step, and the set of
     * monitored nodes is updated.
     */
    public void tableEdited() {
        hurry();
        isTableEdited = true;
    }

    /** Like {@link #tableEdited}, for a change that may affect the row of any node. */
    public void tableChanged() {
        changed();
        tableEdited();
    }

    public boolean takeTableChanged() {
        boolean taken = isTableEdited;
        isTableEdited = false;
        return taken;
    }

    /**
     * Records a status change that affects the rows of the given nodes, and no other node's row. The change may also
     * affect the parts of the status outside the rows. The collection may be empty.
     */
    public void addRows(Collection<NodeId> nodes) {
        isPresent = true;
        rows.addAll(nodes);
    }

    /** Requests publication in this step instead of within the normal interval. */
    public void hurry() {
        isUrgent = true;
    }

    public boolean isPresent() {
        return isPresent;
    }

    public boolean isUrgent() {
        return isUrgent;
    }

    public boolean affectsAllRows() {
        return affectsAllRows;
    }

    public Set<NodeId> rows() {
        return Collections.unmodifiableSet(rows);
    }

    public void clear() {
        rows.clear();
        affectsAllRows = false;
        isPresent = false;
        isUrgent = false;
    }
}
