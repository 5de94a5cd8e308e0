package io.arewealive.core.fleet.action;

import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of an action.
 *
 * @param state the state of the action
 * @param since when this state began
 * @param attempt the number of the current or next attempt, starting at 1
 * @param assignment the node that runs the action, or that ran it last
 * @param problem the reason for the last failure
 */
public record ActionProgress(
        ActionState state, Instant since, int attempt, Optional<Assignment> assignment, Optional<String> problem) {

    /**
     * The node that runs an action.
     *
     * @param node the node id
     * @param name the node name
     * @param start the incarnation number of the node, which reveals whether the node has restarted since the
     *     assignment
     */
    public record Assignment(NodeId node, String name, long start) {}

    /** Returns the progress of a new action. */
    public static ActionProgress initial(Instant now) {
        return new ActionProgress(ActionState.WAITING, now, 1, Optional.empty(), Optional.empty());
    }

    ActionProgress startedBy(Assignment whose, Instant now) {
        return new ActionProgress(ActionState.RUNNING, now, attempt, Optional.of(whose), problem);
    }

    ActionProgress again(String why, Instant now) {
        return new ActionProgress(ActionState.WAITING, now, attempt + 1, assignment, Optional.of(why));
    }

    ActionProgress ended(ActionState how, String why, Instant now) {
        return new ActionProgress(how, now, attempt, assignment, Optional.of(why));
    }
}
