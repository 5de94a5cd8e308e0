package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Gives the nodes different short delays for each run, so that usually one node claims it, and not always the same one. */
final class ClaimOrder {

    private static final long TURN_MILLIS = 40;
    private static final int MAX_TURNS = 10;

    /** A late run counts as overdue only after twice this time. */
    private static final long MAX_DELAY_MILLIS = 5_000;

    private ClaimOrder() {}

    /** @param simultaneous how many jobs became due together. The nodes before this one need time for their shares of them */
    static Duration delay(JobEntry entry, DueTimes times, NextRun run, JobSnapshot snapshot, int simultaneous) {
        long key = ((long) entry.name().hashCode() << Integer.SIZE) + run.at().getEpochSecond();
        // The cause of a failure may lie in its node, which therefore has the last turn for the retry.
        Optional<NodeId> failed = entry.run()
                .filter(last -> last.state() == RunState.FAILED && run.attempt().number() > 1)
                .map(ScheduledRun::node);
        ToLongFunction<NodeId> rank =
                node -> failed.filter(node::equals).isPresent() ? Long.MAX_VALUE : RendezvousHash.of(key, node);
        long own = rank.applyAsLong(snapshot.self());
        int turn = 0;
        for (NodeId node : competitors(entry, snapshot)) {
            turn += rank.applyAsLong(node) < own && snapshot.isOnline(node) ? 1 : 0;
        }
        long millis = Math.min(MAX_DELAY_MILLIS, (TURN_MILLIS + simultaneous / 2) * Math.min(MAX_TURNS, turn));
        if (millis > TURN_MILLIS * MAX_TURNS) { // the turn must come before the next due time replaces this one
            millis = Math.min(
                    millis, Duration.between(run.at(), times.after(run.at())).toMillis() / 2);
        }
        return Duration.ofMillis(millis);
    }

    /** Returns the nodes that have the job; all nodes, if its record does not even name this one. */
    private static Collection<NodeId> competitors(JobEntry entry, JobSnapshot snapshot) {
        List<NodeId> nodes = entry.job().map(StoredJob::nodes).orElse(List.of());
        return nodes.contains(snapshot.self()) ? nodes : snapshot.nodes().keySet();
    }
}
