package io.arewealive.core.failover.rules;

import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The last run of a scheduled job, as stored in the cluster.
 *
 * @param schedule the schedule as text, for operators
 * @param due when the run was due
 * @param node the id of the node that ran it
 * @param name the name of that node at that time
 * @param start the incarnation of that node
 * @param state whether the run is in progress, or its outcome
 * @param began when the run started, by that node's clock
 * @param ended when the run ended, by that node's clock
 * @param message what went wrong
 * @param isLeased whether the run began with a {@link RunLease}; those of earlier versions have none
 */
public record ScheduledRun(
        String schedule,
        Instant due,
        NodeId node,
        String name,
        long start,
        RunState state,
        Instant began,
        Optional<Instant> ended,
        Optional<String> message,
        boolean isLeased) {

    /** Returns whether both describe the same run, in whatever state. */
    boolean isSameAs(ScheduledRun other) {
        return isOf(other.node, other.start) && due.equals(other.due);
    }

    boolean isOf(NodeId other, long otherStart) {
        return node.equals(other) && start == otherStart;
    }

    /** Returns a copy with an unknown outcome, for a process that ended before it reported one. */
    ScheduledRun lost() {
        return new ScheduledRun(schedule, due, node, name, start, RunState.UNKNOWN, began, ended, message, isLeased);
    }

    ScheduledRun endedAs(RunState how, Instant when, Optional<String> why) {
        return new ScheduledRun(schedule, due, node, name, start, how, began, Optional.of(when), why, isLeased);
    }
}
