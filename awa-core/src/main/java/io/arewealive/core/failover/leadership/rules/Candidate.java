package io.arewealive.core.failover.leadership.rules;

import io.arewealive.node.NodeId;
import java.util.List;

/**
 * A node that competes for a leadership.
 *
 * @param node the id of the node
 * @param name the name of the node when it became a candidate
 * @param priority candidates with a higher priority are preferred
 * @param hasWork whether a task or a driver on the node needs the leadership, as opposed to a program that only listens
 *     or polls. While such a candidate is online, candidates without work are not elected
 * @param group the balancing group that the node has set for the leadership; empty for none
 * @param failure a description of the task's recent failure on the node; empty if there is none
 * @param formerFailure an older failure that is still shown but does not affect elections; empty if there is none
 * @param isFailureSettled whether the shown failure seems to be over: the task has since had time to fail again on this
 *     node, and has not done so
 * @param hooks the names of the hooks that start something when the node becomes the leader. They do not affect
 *     elections
 */
public record Candidate(
        NodeId node,
        String name,
        int priority,
        boolean hasWork,
        String group,
        String failure,
        String formerFailure,
        boolean isFailureSettled,
        List<String> hooks) {

    /** Copies the list. */
    public Candidate {
        hooks = List.copyOf(hooks);
    }

    /** Creates a candidate without hooks. */
    public Candidate(
            NodeId node,
            String name,
            int priority,
            boolean hasWork,
            String group,
            String failure,
            String formerFailure) {
        this(node, name, priority, hasWork, group, failure, formerFailure, false, List.of());
    }

    /** Returns true if the leader task has recently failed on the node. */
    public boolean hasFailed() {
        return !failure.isEmpty();
    }

    /** Returns the failure that the status shows; empty if there is none. */
    public String shownFailure() {
        return hasFailed() ? failure : formerFailure;
    }
}
