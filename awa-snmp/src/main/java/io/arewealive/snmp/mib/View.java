package io.arewealive.snmp.mib;

import io.arewealive.check.CheckStatus;
import io.arewealive.event.Event;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.node.NodeChange;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Summary;
import java.time.Instant;

/**
 * The snapshot from which one request is answered, so that all values in the response are consistent. Immutable.
 *
 * @param status the status of the cluster
 * @param summary the number of nodes in each state
 * @param nodes the nodes, by index
 * @param leaderships the leaderships, by index
 * @param packages the packages, by index
 * @param services the services, by index
 * @param instances the instances, by index
 * @param actions the pending and failed actions, by index
 * @param checks the results of scheduled checks, by index
 * @param healthChecks the results of health checks, by index
 * @param jobs the scheduled jobs, by index
 * @param problems the problems, the most severe first
 * @param changes the newest changes of the node table, by version
 * @param events the newest cluster events, by event number
 * @param asked when the request arrived
 */
public record View(
        ClusterStatus status,
        Summary summary,
        Rows<NodeStatus> nodes,
        Rows<LeadershipStatus> leaderships,
        Rows<PackageStatus> packages,
        Rows<ServiceStatus> services,
        Rows<InstanceStatus> instances,
        Rows<ActionStatus> actions,
        Rows<CheckStatus> checks,
        Rows<HealthCheckStatus> healthChecks,
        Rows<JobColumns.ObservedJob> jobs,
        Rows<Problem> problems,
        Rows<NodeChange> changes,
        Rows<Event> events,
        Instant asked) {

    /** Creates a view of a status. */
    public static View of(ClusterStatus status, Rows<NodeChange> changes, Rows<Event> events, Instant asked) {
        return new View(
                status,
                status.summary(),
                Rows.named(status.nodes(), NodeStatus::name),
                Rows.named(status.leaderships(), LeadershipStatus::name),
                Rows.named(status.sections().of(Section.PACKAGES), PackageStatus::name),
                Rows.named(status.sections().of(Section.SERVICES), ServiceStatus::name),
                Rows.named(status.sections().of(Section.INSTANCES), InstanceStatus::name),
                Rows.ascending(status.sections().of(Section.ACTIONS), ActionStatus::id),
                Rows.named(status.sections().of(Section.CHECKS), CheckStatus::subject),
                Rows.named(status.sections().of(Section.HEALTH_CHECKS), check -> check.name() + "/" + check.node()),
                JobColumns.rows(status),
                Rows.numbered(status.problems()),
                changes,
                events,
                asked);
    }

    /**
     * Returns a copy with the given changes, events and request time, which can change while the status stays the same.
     */
    public View with(Rows<NodeChange> otherChanges, Rows<Event> otherEvents, Instant otherwiseAsked) {
        return new View(
                status,
                summary,
                nodes,
                leaderships,
                packages,
                services,
                instances,
                actions,
                checks,
                healthChecks,
                jobs,
                problems,
                otherChanges,
                otherEvents,
                otherwiseAsked);
    }
}
