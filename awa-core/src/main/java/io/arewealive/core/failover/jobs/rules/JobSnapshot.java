package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The jobs and the nodes at one moment, as one node knows them. The maps must not be modified afterwards.
 *
 * @param self the id of this node
 * @param name the name of this node
 * @param complete whether all records have been read
 * @param quorum whether this node is up to date and records can be written
 * @param entries the stored jobs, by name; each is parsed when it is first needed
 * @param nodes the node table, including this node
 * @param skippedUntil due times up to this time count as done, because the records of their runs may have been lost
 */
public record JobSnapshot(
        NodeId self,
        String name,
        boolean complete,
        boolean quorum,
        PersistentMap<Supplier<JobEntry>> entries,
        Map<NodeId, Member> nodes,
        Instant skippedUntil) {
    /**
     * A node as this node observes it.
     *
     * @param isAvoided whether the node leaves runs to other nodes because of its health
     */
    public record Member(String name, NodeState state, boolean isAvoided) {}

    /** Returns true if the two snapshots differ at most in their jobs. */
    boolean hasSameCluster(JobSnapshot other) {
        return complete == other.complete
                && quorum == other.quorum
                && nodes.equals(other.nodes)
                && skippedUntil.equals(other.skippedUntil);
    }

    /** Returns the records of a job, or an empty entry if the job has no records. */
    public JobEntry entry(String job) {
        Supplier<JobEntry> entry = entries.get(job);
        return entry == null ? JobEntry.absent(job) : entry.get();
    }

    /**
     * Counts the runs that a cluster recovery has skipped as done. Both {@code done} and the result are a time up to
     * which a job's runs count as done.
     *
     * <p>Returns {@code skippedUntil} if the recovery skipped a run that was due after {@code done}. Otherwise returns
     * {@code done} unchanged, so that a job with a fixed delay keeps counting the delay from its last run.
     */
    Instant withSkipped(DueTimes times, Instant done) {
        return done.isBefore(skippedUntil) && !times.after(done).isAfter(skippedUntil) ? skippedUntil : done;
    }

    /** Returns whether a node is in the table and online. */
    public boolean isOnline(NodeId node) {
        return stateOf(node) == NodeState.ONLINE;
    }

    boolean isAvoided(NodeId node) {
        Member member = nodes.get(node);
        return member != null && member.isAvoided();
    }

    NodeState stateOf(NodeId node) {
        return Optional.ofNullable(nodes.get(node)).map(Member::state).orElse(NodeState.LEFT);
    }

    /** Returns the names of the nodes that have this job and have not left. */
    public List<String> nodesOf(JobEntry entry) {
        return entry.jobOrDefault().nodes().stream()
                .flatMap(node -> Stream.ofNullable(nodes.get(node)))
                .filter(each -> each.state() != NodeState.LEFT)
                .map(Member::name)
                .sorted()
                .toList();
    }

    /**
     * Returns the last run. A run in progress is returned with an unknown outcome if its lease is gone, or if its node
     * is neither online nor suspect.
     */
    public Optional<ScheduledRun> observedRun(JobEntry entry) {
        return entry.run().map(run -> {
            boolean isAvailable = isOnline(run.node()) || stateOf(run.node()) == NodeState.SUSPECT;
            boolean isLost = !isAvailable || (run.isLeased() && entry.lease().isEmpty());
            return run.state() == RunState.RUNNING && isLost ? run.lost() : run;
        });
    }
}
