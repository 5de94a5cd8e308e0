package io.arewealive.core.failover.leadership;

import static java.util.stream.Collectors.toSet;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The last runs of scheduled jobs, and their problems. */
public final class LastRuns {

    private LastRuns() {}

    /** Returns the recorded runs. Those in progress on a node that is not available are returned with an unknown outcome. */
    public static List<ScheduleStatus> seen(List<ScheduleStatus> kept, ClusterStatus status) {
        if (kept.stream().noneMatch(run -> run.outcome() == RunState.RUNNING)) {
            return kept;
        }
        Set<String> there = status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE || node.state() == NodeState.SUSPECT)
                .map(NodeStatus::name)
                .collect(toSet());
        return kept.stream()
                .map(run -> run.outcome() == RunState.RUNNING && !there.contains(run.node()) ? run.lost() : run)
                .toList();
    }

    /** Returns the problems to report to operators. */
    public static List<Problem> problems(List<ScheduleStatus> schedules) {
        return schedules.stream().flatMap(run -> problem(run).stream()).toList();
    }

    /** Returns a problem for each record that prevents the runs of its job. */
    public static List<Problem> unusableRecords(RecordSnapshot records) {
        List<Problem> problems = new ArrayList<>();
        records.all(LeadershipRecords.RUNS)
                .forEach((job, stored) ->
                        stored.problem().ifPresent(why -> problems.add(unusable(LeadershipRecords.RUNS, job, why))));
        records.all(LeadershipRecords.RUN_LEASES)
                .forEach((job, stored) -> LeadershipRecords.problemOfLeased(stored)
                        .ifPresent(why -> problems.add(unusable(LeadershipRecords.RUN_LEASES, job, why))));
        return problems;
    }

    private static Problem unusable(RecordType<?> type, String job, String why) {
        return new Problem(
                Severity.WARNING,
                "schedule " + job,
                "no run starts: " + why,
                "delete the record, and a new one is created: awa kv unset --force " + type.key(job));
    }

    /** Returns a problem for each job that nodes run by different schedules. */
    public static List<Problem> conflicts(Map<String, String> byName) {
        return byName.entrySet().stream()
                .map(
                        each -> new Problem(
                                Severity.WARNING,
                                "schedule " + each.getKey(),
                                "nodes have different schedules for it, and it runs at the times of each: "
                                        + each.getValue(),
                                "use the same schedule on all nodes; during an update this is resolved when the last old instance has ended"))
                .toList();
    }

    private static Optional<Problem> problem(ScheduleStatus run) {
        return Optional.ofNullable(
                        switch (run.outcome()) {
                            case FAILED ->
                                "the run of " + run.due() + " failed on " + run.node() + ": "
                                        + run.message().orElse("no reason given");
                            case UNKNOWN ->
                                "the outcome of the run of " + run.due() + " is unknown: " + run.node()
                                        + " was lost before it reported one";
                            case RUNNING, DONE -> null;
                        })
                .map(message -> new Problem(
                        Severity.WARNING,
                        "schedule " + run.name(),
                        message,
                        "see the log of " + run.node()
                                + "; cleared by the next successful run, or with awa kv unset --force "
                                + LeadershipRecords.RUNS.key(run.name())));
    }
}
