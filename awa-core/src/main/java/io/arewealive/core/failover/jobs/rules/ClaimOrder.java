package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Gives each node a different short delay before it claims a run, so that usually only one node sends a claim, and not
 * always the same node.
 */
final class ClaimOrder {

    private static final long TURN_MILLIS = 40;
    private static final int MAX_TURNS = 10;

    /** The maximum claim delay. It is half of the time after which a late run counts as overdue. */
    private static final long MAX_DELAY_MILLIS = 5_000;

    private ClaimOrder() {}

    /**
     * Returns how long this node waits after the due time before it claims the run.
     *
     * @param simultaneous the number of jobs that became due together. Nodes with an earlier turn need time to claim
     *     their share of these jobs
     */
    static Duration delay(JobEntry entry, DueTimes times, NextRun run, JobSnapshot snapshot, int simultaneous) {
        long key = ((long) entry.name().hashCode() << Integer.SIZE) + run.at().getEpochSecond();
        // The node on which the run failed gets the last turn for the retry, because that node may have caused the
        // failure.
        Optional<NodeId> failed = entry.run()
                .filter(last -> last.state() == RunState.FAILED && run.attempt().number() > 1)
                .map(ScheduledRun::node);
        ToLongFunction<NodeId> rank =
                node -> failed.filter(node::equals).isPresent() ? Long.MAX_VALUE : RendezvousHash.of(key, node);
        long own = rank.applyAsLong(snapshot.self());
        int turn = 0;
        for (NodeId node : competitors(entry, snapshot)) {
            turn += rank.applyAsLong(node) < own && isWilling(node, snapshot) ? 1 : 0;
        }
        long millis = Math.min(MAX_DELAY_MILLIS, (TURN_MILLIS + simultaneous / 2) * Math.min(MAX_TURNS, turn));
        // Limit a long delay to half the time between two due times. This node must get its turn before the next due
        // time replaces the current one.
        if (millis > TURN_MILLIS * MAX_TURNS) {
            millis = Math.min(
                    millis, Duration.between(run.at(), times.after(run.at())).toMillis() / 2);
        }
        return Duration.ofMillis(millis);
    }

    /** Returns true if this node is avoided because of its health, and another node can take the run. */
    static boolean leavesToOthers(JobEntry entry, JobSnapshot snapshot) {
        return snapshot.isAvoided(snapshot.self())
                && competitors(entry, snapshot).stream().anyMatch(node -> isWilling(node, snapshot));
    }

    /**
     * Returns when an avoided node claims a run that no other node has claimed. The node's view of the others may be
     * outdated, so it waits for at most half the time after which the run would be skipped.
     *
     * @param seen when this node first found that the run could be claimed
     */
    static Instant lastTurn(DueTimes times, NextRun run, Instant seen) {
        long millis = Stream.of(times.after(seen), run.due().plus(NextRun.MAX_DELAY))
                .filter(skipped -> !skipped.isBefore(seen))
                .mapToLong(
                        skipped -> Duration.between(seen, skipped).dividedBy(2).toMillis())
                .reduce(MAX_DELAY_MILLIS, Math::min);
        return seen.plusMillis(millis);
    }

    private static boolean isWilling(NodeId node, JobSnapshot snapshot) {
        return snapshot.isOnline(node) && !snapshot.isAvoided(node);
    }

    /** Returns the nodes that have registered the job, or all nodes if the job record does not list this node. */
    private static Collection<NodeId> competitors(JobEntry entry, JobSnapshot snapshot) {
        List<NodeId> nodes = entry.job().map(StoredJob::nodes).orElse(List.of());
        return nodes.contains(snapshot.self()) ? nodes : snapshot.nodes().keySet();
    }
}
