package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.RunHistory;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;

/** Records of the job "report" in a cluster of this node and another one. */
final class StoredRuns {
    static final NodeId SELF = new NodeId(new UUID(0, 1));
    static final NodeId OTHER = new NodeId(new UUID(0, 2));
    static final Instant DUE = Instant.ofEpochSecond(3_600);
    static final DueTimes HOURLY = DueTimes.of(Schedule.every(Duration.ofHours(1)), JobOptions.DEFAULT);
    static final JobDefinition DEFINITION =
            new JobDefinition(HOURLY.text(), true, OptionalLong.empty(), OptionalLong.empty());

    private StoredRuns() {}

    /** Returns a run in progress that is repeated if it is lost. */
    static ScheduledRun running(NodeId node, String schedule) {
        return new ScheduledRun(
                schedule,
                DUE,
                node,
                "other",
                1,
                RunState.RUNNING,
                DUE,
                Optional.empty(),
                Optional.empty(),
                true,
                Attempt.FIRST.repeatedAt(Optional.of(DUE)),
                RunHistory.EMPTY,
                Optional.empty(),
                false);
    }

    static JobEntry entry(ScheduledRun run, Optional<RunLease> lease) {
        return new JobEntry(
                "report",
                Optional.of(StoredJob.of(DEFINITION).withNodes(List.of(SELF, OTHER))),
                1,
                Optional.of(run),
                2,
                lease,
                Optional.of(HOURLY));
    }

    static JobSnapshot snapshot(NodeState other, List<String> jobs) {
        return new JobSnapshot(
                SELF,
                "self",
                true,
                true,
                PersistentMap.<Supplier<JobEntry>>empty().with(jobs, name -> Optional.of(() -> JobEntry.absent(name))),
                Map.of(
                        SELF,
                        new JobSnapshot.Member("self", NodeState.ONLINE, false),
                        OTHER,
                        new JobSnapshot.Member("other", other, false)),
                Instant.MIN);
    }

    static ScheduledJob job(Instant since) {
        return new ScheduledJob("report", new ScheduledJob.Definition(HOURLY, JobOptions.DEFAULT, DEFINITION, since));
    }
}
