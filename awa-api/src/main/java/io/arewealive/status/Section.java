package io.arewealive.status;

import io.arewealive.check.CheckStatus;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A list in the cluster status other than the node list, such as the jobs or the packages. Every section appears in
 * JSON, MBeans and messages between nodes.
 *
 * @param <T> the type of its rows
 */
public final class Section<T> {

    /** All leaderships, by name. */
    public static final Section<LeadershipStatus> LEADERSHIPS = new Section<>(
            "leaderships",
            "The leaderships and their current leaders, by name.",
            LeadershipStatus.COLUMNS,
            List.of("name", "leader", "token", "since", "candidates"),
            List.of("problem"));

    /** The last run of each scheduled job, by name. */
    public static final Section<ScheduleStatus> SCHEDULES = new Section<>(
            "schedules",
            "The last run of each scheduled job, by name.",
            ScheduleStatus.COLUMNS,
            List.of("name", "schedule", "due", "outcome", "node", "ended"),
            List.of("message"));

    /** The drivers of the reporting node, by name. */
    public static final Section<DriverStatus> DRIVERS = new Section<>(
            "drivers",
            "The drivers that follow leaderships on the reporting node, by name.",
            DriverStatus.COLUMNS,
            List.of("name", "leadership", "state", "token", "since"),
            List.of("problem"));

    /** The failover packages, by name. */
    public static final Section<PackageStatus> PACKAGES = new Section<>(
            "packages",
            "The failover packages, by name.",
            PackageStatus.COLUMNS,
            List.of("name", "state", "node", "token", "since", "candidates"),
            List.of("addresses", "problem"));

    /** The monitored services, by name. */
    public static final Section<ServiceStatus> SERVICES = new Section<>(
            "services",
            "The monitored services, by name.",
            ServiceStatus.COLUMNS,
            List.of("name", "mode", "role", "host", "code", "state", "since", "node"),
            List.of("problem", "cause"));

    /** The instances that services run on, by name. */
    public static final Section<InstanceStatus> INSTANCES = new Section<>(
            "instances",
            "The instances that services run on, by name.",
            InstanceStatus.COLUMNS,
            List.of("name", "ip", "provider", "code", "state", "since", "node"),
            List.of("problem", "cause"));

    /** The pending actions on services and instances, in the order in which they were requested. */
    public static final Section<ActionStatus> ACTIONS = new Section<>(
            "actions",
            "The pending actions on services and instances, in the order in which they were requested.",
            ActionStatus.COLUMNS,
            List.of("id", "action", "level", "name", "state", "since", "node", "author"),
            List.of("problem"));

    /** The latest results of scheduled checks, by check and node. */
    public static final Section<CheckStatus> CHECKS = new Section<>(
            "checks",
            "The latest results of scheduled checks, by check and node.",
            CheckStatus.COLUMNS,
            List.of("name", "node", "type", "code", "state", "since"),
            List.of("problem", "cause"));

    /** All scheduled jobs, including jobs that have never run, by name. */
    public static final Section<JobStatus> JOBS = new Section<>(
            "jobs",
            "The scheduled jobs, by name.",
            JobStatus.COLUMNS,
            List.of("name", "schedule", "state", "next", "lastSuccess", "nodes"),
            List.of("problem"));

    /** Up to ten runs of each job, sorted by job name and then newest first. */
    public static final Section<RunStatus> RUNS = new Section<>(
            "runs",
            "The recent runs of each scheduled job, newest first.",
            RunStatus.COLUMNS,
            List.of("job", "due", "attempt", "node", "outcome", "began", "durationMillis"),
            List.of("message"));

    /** The zones that nodes are assigned to, by name. */
    public static final Section<ZoneStatus> ZONES = new Section<>(
            "zones",
            "The zones that nodes are assigned to, by name.",
            ZoneStatus.COLUMNS,
            List.of("name", "nodes", "voters", "essential"),
            List.of("dependsOn"));

    /**
     * The latest results of the health checks of the online nodes, by check and node. If there are more than 2,000,
     * results that are up are omitted first.
     */
    public static final Section<HealthCheckStatus> HEALTH_CHECKS = new Section<>(
            "healthChecks",
            "The latest results of the health checks of the online nodes, by check and node.",
            HealthCheckStatus.COLUMNS,
            List.of("name", "node", "state", "essential", "since"),
            List.of("text"));

    /** All sections in their display order; new ones are appended. */
    public static final List<Section<?>> ALL = List.of(
            LEADERSHIPS,
            SCHEDULES,
            DRIVERS,
            PACKAGES,
            SERVICES,
            INSTANCES,
            ACTIONS,
            CHECKS,
            JOBS,
            RUNS,
            ZONES,
            HEALTH_CHECKS);

    private final String name;
    private final String description;
    private final Columns<T> columns;
    private final List<String> shown;
    private final List<String> optionalColumns;

    private Section(String name, String description, Columns<T> columns, List<String> shown, List<String> remarks) {
        this.name = name;
        this.description = description;
        this.columns = columns;
        this.shown = shown;
        this.optionalColumns = remarks;
    }

    /** Returns the section with this name. */
    public static Optional<Section<?>> find(String name) {
        return ALL.stream().filter(section -> section.name.equals(name)).findFirst();
    }

    /** Returns the name, a plural such as {@code leaderships}. */
    public String name() {
        return name;
    }

    /** Returns the name of a row: the singular of {@link #name}. */
    public String rowName() {
        return name.substring(0, name.length() - 1);
    }

    /** Returns a one-sentence description of the section. */
    public String description() {
        return description;
    }

    /**
     * Returns the columns of its rows.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public Columns<T> columns() {
        return columns;
    }

    /**
     * Returns the columns to show in a human-readable table. Optional columns are included only if one of the rows has
     * a value for them.
     */
    public List<String> shown(List<T> rows) {
        return Stream.concat(shown.stream(), optionalColumns.stream().filter(remark -> hasValue(remark, rows)))
                .toList();
    }

    private boolean hasValue(String remark, List<T> rows) {
        return rows.stream()
                .flatMap(row -> columns.column(remark).read(row).stream())
                .anyMatch(value -> !value.equals("") && !value.equals(List.of()));
    }

    @Override
    public String toString() {
        return name;
    }
}
