package io.arewealive.snmp.mib;

import io.arewealive.failover.JobState;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.health.HealthState;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.internal.Rollout;
import io.arewealive.internal.show.Column;
import io.arewealive.node.NodeChange.Action;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Role;
import io.arewealive.status.Severity;
import io.arewealive.status.Summary;
import java.time.Duration;
import java.util.List;

/** Defines the enumerations, scalars and notifications of AWA-MIB, and lists its tables. */
final class Description {

    static final Enumeration<NodeState> NODE_STATE = new Enumeration<>(
            "AwaStatus",
            "The state of a node: online, suspect (silent, but its failure is not confirmed), offline, left (it left"
                    + " gracefully) or unknown (the reporting node has never heard from it).",
            List.of(NodeState.UNKNOWN, NodeState.ONLINE, NodeState.SUSPECT, NodeState.OFFLINE, NodeState.LEFT));
    static final Enumeration<Role> ROLE = new Enumeration<>(
            "AwaRole",
            "The role of a node in the replicated log: leader, voter, observer, witness or none.",
            List.of(Role.NONE, Role.OBSERVER, Role.VOTER, Role.LEADER, Role.WITNESS));
    static final Enumeration<Severity> SEVERITY = new Enumeration<>(
            "AwaSeverity",
            "The severity of an event or problem: info, warning or critical.",
            List.of(Severity.INFO, Severity.WARNING, Severity.CRITICAL));
    static final Enumeration<Action> CHANGE_ACTION = new Enumeration<>(
            "AwaChangeAction",
            "The type of a change of the node table: an entry was created, updated or deleted.",
            List.of(Action.CREATE, Action.UPDATE, Action.DELETE));

    static final Enumeration<PackageState> PACKAGE_STATE = new Enumeration<>(
            "AwaRunState",
            "The state of a package: waiting (no node runs it), starting, running, degraded (only a part of it runs),"
                    + " halting, halted (as requested), failing, failed, or blocked (its stop or the fence of its node has failed).",
            List.of(PackageState.values()));

    static final Enumeration<ActionState> ACTION_STATE = new Enumeration<>(
            "AwaProgress",
            "The progress of an action on a service or an instance: waiting, running, failed, or unknown if its node"
                    + " was lost in the meantime.",
            List.of(ActionState.values()));

    static final Enumeration<JobState> JOB_STATE = new Enumeration<>(
            "AwaScheduleState",
            "The state of a job: waiting, running, retrying, paused, unregistered (no instance has it), failed, lost,"
                    + " overdue, hanging or unknown. An earlier failure stays in awaProblemTable until a run succeeds.",
            List.of(JobState.values()));
    static final Enumeration<HealthState> HEALTH = new Enumeration<>(
            "AwaHealth",
            "The result of a health check, or the worst result on a node: unknown (there is no current result), up,"
                    + " degraded or down.",
            List.of(HealthState.UNKNOWN, HealthState.UP, HealthState.DEGRADED, HealthState.DOWN));

    static final List<Enumeration<?>> CONVENTIONS =
            List.of(NODE_STATE, ROLE, SEVERITY, CHANGE_ACTION, PACKAGE_STATE, ACTION_STATE, JOB_STATE, HEALTH);

    private Description() {}

    static List<Leaf<View>> cluster() {
        return List.of(
                Leaf.of(1, "awaClusterName", status("name")),
                Leaf.of(2, "awaClusterTableVersion", Syntax.COUNTER, status("tableVersion")),
                Leaf.of(3, "awaClusterQuorum", status("quorum")),
                Leaf.of(4, "awaClusterLeader", status("leader")),
                Leaf.of(5, "awaClusterTerm", Syntax.COUNTER, status("term")),
                Leaf.of(6, "awaClusterNodesTotal", summary("nodesTotal")),
                Leaf.of(7, "awaClusterNodesOnline", summary("nodesOnline")),
                Leaf.of(8, "awaClusterNodesSuspect", summary("nodesSuspect")),
                Leaf.of(9, "awaClusterNodesOffline", summary("nodesOffline")),
                Leaf.of(10, "awaClusterNodesLeft", summary("nodesLeft")),
                Leaf.of(11, "awaClusterNodesUnknown", summary("nodesUnknown")),
                Leaf.of(12, "awaClusterSynced", status("synced")),
                Leaf.of(13, "awaClusterMaster", status("master")),
                Leaf.of(14, "awaClusterMasterToken", Syntax.TOKEN, status("masterToken")),
                Leaf.of(15, "awaClusterViewer", status("viewer")),
                Leaf.of(
                        16,
                        "awaClusterAge",
                        Syntax.GAUGE,
                        "milliseconds",
                        "The age of the status. A new status is published at least every second; an older one indicates"
                                + " a problem of the reporting node itself.",
                        view -> Math.max( // at least 0, because the clock may have been set back
                                0,
                                view.asked().toEpochMilli()
                                        - view.status().takenAt().toEpochMilli())),
                Leaf.of(17, "awaClusterSeverity", SEVERITY.words(), status("severity")),
                Leaf.of(
                        18,
                        "awaClusterProblem",
                        Syntax.TEXT,
                        "",
                        "The most severe problem, as its subject and message; empty if there is none.",
                        Description::mostSevereProblem),
                Leaf.of(
                        19,
                        "awaClusterViewerMaintenance",
                        Syntax.GAUGE,
                        "seconds",
                        "The remaining time of the maintenance window of the reporting node; 0 if it has none.",
                        Description::remainingMaintenance),
                Leaf.of(
                        20,
                        "awaClusterRollout",
                        Syntax.TEXT,
                        "",
                        "The number of online nodes on each release of the application; empty unless the releases differ.",
                        view -> Rollout.summary(view.status().nodes()).orElse("")));
    }

    static List<Table<?>> tables() {
        return List.of(
                NodeColumns.table(),
                ChangeColumns.table(),
                EventColumns.table(),
                LeadershipColumns.table(),
                ServiceColumns.table(),
                InstanceColumns.table(),
                CheckColumns.table(),
                PackageColumns.table(),
                ActionColumns.table(),
                JobColumns.table(),
                ProblemColumns.table(),
                ProblemColumns.codes(),
                HealthCheckColumns.table());
    }

    static List<NotificationType> notices() {
        return List.of(
                new NotificationType(
                        1,
                        "awaNodeStatusChanged",
                        "A node was lost for longer than the cluster's setting awa.notify.hold, returned, left, or"
                                + " began to flap; see awaEventMessage.",
                        about("awaNodeName", "awaNodeStatus", "awaNodeReason")),
                new NotificationType(
                        2,
                        "awaLeaderChanged",
                        "The replicated log has a new leader.",
                        about("awaClusterLeader", "awaClusterTerm")),
                new NotificationType(3, "awaMasterChanged", "The cluster has a new master.", about("awaClusterMaster")),
                new NotificationType(
                        4,
                        "awaQuorumLost",
                        "The quorum has been lost for longer than the cluster's setting awa.notify.hold, so that"
                                + " nothing can be changed. This is not an event of the cluster, which has none without"
                                + " a quorum: awaEventNumber is 0, and each partition of the cluster that can send"
                                + " notifications sends this one once.",
                        about("awaClusterViewer")),
                new NotificationType(
                        5,
                        "awaQuorumRegained",
                        "The quorum was regained after awaQuorumLost.",
                        about("awaClusterViewer")),
                new NotificationType(
                        6,
                        "awaServiceStatusChanged",
                        "A monitored service changed its state; see awaServiceState and awaEventMessage.",
                        about("awaServiceName", "awaServiceCode", "awaServiceState", "awaServiceHost")),
                new NotificationType(
                        7,
                        "awaCheckFailed",
                        "A scheduled check failed on a node; see awaEventMessage.",
                        about("awaCheckName", "awaCheckNode", "awaCheckState")),
                new NotificationType(
                        8,
                        "awaCheckRecovered",
                        "A scheduled check that had failed on a node succeeds there again, or was removed.",
                        about("awaCheckName", "awaCheckNode", "awaCheckState")),
                new NotificationType(
                        9,
                        "awaPackageMoved",
                        "A package runs on another node than before, because an operator requested this or because the"
                                + " previous node could no longer run it; see awaEventMessage.",
                        about("awaPackageName", "awaPackageState", "awaPackageNode")),
                new NotificationType(
                        10,
                        "awaPackageFailed",
                        "A package failed on a node, cannot be stopped there, or is not running on any node although it"
                                + " should be; see awaPackageState and awaEventMessage.",
                        about("awaPackageName", "awaPackageState", "awaPackageNode")),
                new NotificationType(
                        11,
                        "awaJobFailed",
                        "A run of a job has failed, was lost, is overdue or hangs; see awaJobState and awaEventMessage.",
                        about("awaJobName", "awaJobState")),
                new NotificationType(
                        12,
                        "awaJobRecovered",
                        "The problem that awaJobFailed reported is resolved.",
                        about("awaJobName", "awaJobState")),
                new NotificationType(
                        13,
                        "awaNodeFenced",
                        "A node was fenced so that another one can run a package, or its fence was given up without a result; see awaEventMessage.",
                        about("awaPackageName")),
                new NotificationType(
                        14,
                        "awaAlertRaised",
                        "A problem has lasted long enough to raise an alert. Sent only if no more specific notification reports it.",
                        about("awaEventAlert", "awaEventAlertCode", "awaEventSubject", "awaEventRemedy")),
                new NotificationType(
                        15,
                        "awaAlertCleared",
                        "An alert is resolved. Sent only if no more specific notification reports the recovery.",
                        about("awaEventAlert", "awaEventAlertCode", "awaEventSubject")),
                new NotificationType(
                        16,
                        "awaAlertsReset",
                        "The receiver may have missed notifications, as after a restore. It should forget the alerts"
                                + " of this cluster: awaAlertRaised follows for each one that is open.",
                        about()));
    }

    private static List<String> about(String... objects) {
        var all = new java.util.ArrayList<>(
                List.of("awaClusterName", "awaEventNumber", "awaEventTime", "awaEventSeverity"));
        all.addAll(List.of(objects));
        all.add("awaEventMessage");
        return all;
    }

    private static Column<View> status(String name) {
        return ClusterStatus.COLUMNS.column(name).within(View::status);
    }

    private static Column<View> summary(String name) {
        return Summary.COLUMNS.column(name).within(View::summary);
    }

    private static long remainingMaintenance(View view) {
        return view.status().nodes().stream()
                .filter(node -> node.id().equals(view.status().viewerId()))
                .flatMap(node -> node.maintenance().stream())
                .mapToLong(
                        window -> Duration.between(view.asked(), window.until()).toSeconds())
                .findAny()
                .orElse(0);
    }

    private static String mostSevereProblem(View view) {
        return view.status().problems().stream()
                .findFirst()
                .map(problem -> problem.displaySubject() + ": " + problem.message())
                .orElse("");
    }
}
