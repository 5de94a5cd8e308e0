package io.arewealive.core.failover.jobs;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.failover.schedule.JobEntry;
import io.arewealive.core.failover.schedule.JobSnapshot;
import io.arewealive.core.failover.schedule.RunLease;
import io.arewealive.core.failover.schedule.ScheduledRun;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The jobs according to the replicated records, by name. */
public record JobEntries(SortedMap<String, JobEntry> byName) {
    /** Returns the jobs in these records. */
    public static SortedMap<String, JobEntry> of(RecordSnapshot records) {
        return records.derived(JobEntries.class, JobEntries::read).byName();
    }

    /**
     * Returns the input of the rules.
     *
     * @param quorum whether this node is up to date and records can be written
     */
    public static JobSnapshot snapshot(RecordSnapshot records, ClusterStatus status, boolean quorum) {
        Map<NodeId, JobSnapshot.Member> nodes = new HashMap<>();
        for (NodeStatus node : status.nodes()) {
            NodeState state = node.id().equals(status.viewerId()) ? NodeState.ONLINE : node.state();
            nodes.put(
                    node.id(),
                    new JobSnapshot.Member(
                            node.name(), state, node.protocol().orElse(Protocol.STORED_JOBS) < Protocol.STORED_JOBS));
        }
        return new JobSnapshot(
                status.viewerId(),
                status.viewer(),
                records.isComplete(),
                quorum,
                of(records),
                nodes,
                LastRecovery.in(records).orElse(Instant.MIN));
    }

    private static JobEntries read(RecordSnapshot records) {
        SortedMap<String, JobEntry> entries = new TreeMap<>();
        Stream.of(JobRecords.JOBS, JobRecords.RUNS, JobRecords.RUN_LEASES)
                .flatMap(type -> records.all(type).keySet().stream())
                .forEach(name -> entries.computeIfAbsent(name, unused -> read(records, name)));
        return new JobEntries(Collections.unmodifiableSortedMap(entries));
    }

    private static JobEntry read(RecordSnapshot records, String name) {
        Optional<ScheduledRun> run = records.find(JobRecords.RUNS, name);
        return new JobEntry(
                name,
                records.find(JobRecords.JOBS, name),
                records.revision(JobRecords.JOBS, name),
                run,
                records.revision(JobRecords.RUNS, name),
                Optional.ofNullable(records.all(JobRecords.RUN_LEASES).get(name))
                        .map(stored -> new RunLease(stored.lease(), stored.record())),
                records.find(JobRecords.TIMES, name)
                        .orElseGet(() -> run.map(ScheduledRun::schedule).flatMap(DueTimes::parse)));
    }
}
