package io.arewealive.testkit;

import io.arewealive.check.CheckStatus;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.health.HealthState;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Example entries for each section of a cluster status, for tests of interfaces that display it. */
public final class Examples {

    public static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private Examples() {}

    /** Returns the status with one entry in each section; {@code web-1} leads and monitors the entries. */
    public static ClusterStatus addTo(ClusterStatus status) {
        return status.with(Section.LEADERSHIPS, List.of(master("web-1")))
                .with(Section.SCHEDULES, List.of(nightly()))
                .with(
                        Section.JOBS,
                        List.of(new JobStatus(
                                "nightly",
                                "0 2 * * *",
                                JobState.FAILED,
                                List.of("web-1"),
                                Optional.of(NOON),
                                Optional.of(NOON),
                                Optional.of("disk full"))))
                .with(
                        Section.RUNS,
                        List.of(new RunStatus(
                                "nightly",
                                NOON,
                                1,
                                "web-1",
                                ScheduleStatus.RunState.FAILED,
                                NOON,
                                OptionalLong.of(7),
                                Optional.of("disk full"))))
                .with(Section.DRIVERS, List.of(proxy()))
                .with(Section.PACKAGES, List.of(database(PackageState.DEGRADED, "only a part of it runs")))
                .with(Section.SERVICES, List.of(shop(StateCode.SILENT, "Connection refused")))
                .with(Section.INSTANCES, List.of(instance()))
                .with(Section.ACTIONS, List.of(restart()))
                .with(Section.CHECKS, List.of(disk()))
                .with(Section.HEALTH_CHECKS, List.of(queueDown("web-1", Severity.WARNING, "connection refused")))
                .with(
                        Section.ZONES,
                        List.of(new ZoneStatus(
                                "east", List.of("web-1"), List.of("web-1"), false, List.of("the database"))));
    }

    /** Returns the leadership {@code master}, held since {@link #NOON}. */
    public static LeadershipStatus master(String node) {
        return new LeadershipStatus(
                LeadershipStatus.MASTER,
                Optional.of(node),
                OptionalLong.of(17),
                Optional.of(NOON),
                List.of("web-1", "web-2"),
                List.of("web-2 is not online", "priority 0, 1 candidate is online"),
                Optional.empty(),
                Optional.empty());
    }

    private static ScheduleStatus nightly() {
        return new ScheduleStatus(
                "nightly",
                "0 2 * * * UTC",
                NOON,
                "web-1",
                RunState.FAILED,
                NOON,
                Optional.of(NOON.plusSeconds(1)),
                Optional.of("no space left"),
                Optional.empty());
    }

    private static DriverStatus proxy() {
        return new DriverStatus(
                "proxy", "master", DriverState.STARTED, OptionalLong.of(17), NOON, Optional.of("no route"));
    }

    /**
     * Returns the status of the package {@code db}.
     *
     * @param problem the problem; none if empty
     */
    public static PackageStatus database(PackageState state, String problem) {
        return new PackageStatus(
                "db",
                state,
                Optional.of("web-2"),
                OptionalLong.of(21),
                Optional.of(NOON),
                List.of("web-1", "web-2"),
                List.of("10.0.0.50/32"),
                List.of("web-2 is preferred"),
                emptyToAbsent(problem));
    }

    /**
     * Returns the status of the service {@code shop}.
     *
     * @param problem the problem; none if empty
     */
    public static ServiceStatus shop(StateCode code, String problem) {
        return new ServiceStatus(
                "shop",
                "http",
                "nginx",
                "master",
                "orders",
                "10.0.0.47",
                code,
                NOON,
                Optional.of(StateCode.RUNNING),
                Optional.of("web-1"),
                emptyToAbsent(problem),
                Optional.empty(),
                List.of("restart"),
                Optional.of(NOON));
    }

    private static InstanceStatus instance() {
        return new InstanceStatus(
                "i-830dcde4",
                "10.0.0.102",
                "ec2",
                StateCode.PENDING,
                NOON,
                Optional.of(StateCode.STOPPED),
                Optional.of("web-1"),
                Optional.of("Connection refused"),
                Optional.empty(),
                List.of("start"));
    }

    private static ActionStatus restart() {
        return new ActionStatus(
                12,
                "restart",
                "services",
                "shop",
                ActionState.FAILED,
                NOON,
                Optional.of("web-1"),
                "alice",
                Optional.of("exit code 3"));
    }

    private static CheckStatus disk() {
        return new CheckStatus(
                "disk",
                "web-1",
                "disk",
                StateCode.DEGRADED,
                NOON,
                Optional.of(StateCode.RUNNING),
                Optional.of("9 % are left"),
                Optional.empty(),
                Optional.of(NOON));
    }

    /** Returns the result of the essential health check {@code queue}, which is down on this node. */
    public static HealthCheckStatus queueDown(String node, Severity severity, String text) {
        return new HealthCheckStatus("queue", node, HealthState.DOWN, severity, true, NOON, text);
    }

    private static Optional<String> emptyToAbsent(String text) {
        return Optional.of(text).filter(any -> !any.isEmpty());
    }
}
