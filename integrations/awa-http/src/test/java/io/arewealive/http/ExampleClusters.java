package io.arewealive.http;

import io.arewealive.check.CheckStatus;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.health.HealthState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Clusters with a past and with all kinds of work, for tests and for the screenshots in the documentation. */
public final class ExampleClusters {

    private ExampleClusters() {}

    /** Returns a cluster on 20 November at 11:50. db-3 has been offline for 4 minutes, and db-2 failed last on 19 November at 21:14. */
    public static ExampleCluster withOutage(int size) {
        var cluster = new ExampleCluster(size);
        advanceTo(cluster, "09-12T03:10:00").outage("db-1", Duration.ofMinutes(12), "unreachable");
        advanceTo(cluster, "10-28T16:00:00").outage("db-2", Duration.ofHours(3), "unreachable");
        advanceTo(cluster, "11-19T21:14:05").outage("db-2", Duration.ofMinutes(7), "process ended");
        advanceTo(cluster, "11-20T11:45:46").setState("db-3", NodeState.OFFLINE, "process ended");
        cluster.advance(Duration.ofSeconds(1))
                .record(EventType.PACKAGE, Severity.INFO, "package web runs on db-2", Map.of());
        advanceTo(cluster, "11-20T11:49:10")
                .record(EventType.SERVICE, Severity.WARNING, "service shop: certificate ends soon", Map.of());
        cluster.add(new Problem(
                ProblemCode.UNKNOWN,
                Severity.WARNING,
                "service shop",
                "certificate ends soon: in 13 days",
                "renew the certificate of shop.example.com"));
        advanceTo(cluster, "11-20T11:50:00");

        cluster.set(
                Section.LEADERSHIPS,
                List.of(
                        leadership("import", "db-2", "db-1", "11-20T11:45:46"),
                        leadership("master", "db-1", "db-2", "10-28T16:00:02")));
        List<ScheduleStatus> runs = List.of(
                job("cleanup", "every 15m", "db-2", "11-20T11:45:00", "11-20T12:00:00"),
                job("nightly-report", "0 2 * * * UTC", "db-1", "11-20T02:00:00", "11-21T02:00:00"));
        cluster.set(Section.SCHEDULES, runs);
        cluster.set(
                Section.JOBS,
                runs.stream()
                        .map(run -> new JobStatus(
                                run.name(),
                                run.schedule(),
                                JobState.WAITING,
                                List.of(run.node()),
                                run.next(),
                                run.ended(),
                                Optional.empty()))
                        .toList());
        cluster.set(
                Section.RUNS,
                runs.stream()
                        .map(run -> new RunStatus(
                                run.name(),
                                run.due(),
                                1,
                                run.node(),
                                run.outcome(),
                                run.began(),
                                OptionalLong.of(41_000),
                                Optional.empty()))
                        .toList());
        cluster.set(
                Section.PACKAGES,
                List.of(PackageStatus.COLUMNS.with(
                        Examples.database(PackageStatus.PackageState.RUNNING, ""),
                        Map.of("name", "web", "node", "db-2", "since", at("11-20T11:45:47")))));
        cluster.set(
                Section.SERVICES,
                List.of(
                        service("orders-db", "postgresql", StateCode.RUNNING, "09-12T03:22:00"),
                        service("shop", "nginx", StateCode.CERTIFICATE_ENDS, "11-20T11:49:10")));
        cluster.set(Section.CHECKS, List.of(check("db-1"), check("db-2")));
        return cluster;
    }

    /** Lets db-1 run release 1.4.1, and db-2 release 1.4.2 with the health check {@code queue} down. */
    public static ExampleCluster withQueueDown(ExampleCluster cluster, String text) {
        cluster.setHealth("db-1", HealthState.UP, "1.4.1");
        cluster.setHealth("db-2", HealthState.DOWN, "1.4.2", "queue");
        cluster.set(
                Section.HEALTH_CHECKS,
                List.of(
                        new HealthCheckStatus("queue", "db-1", HealthState.UP, Severity.INFO, true, cluster.now(), ""),
                        new HealthCheckStatus(
                                "queue", "db-2", HealthState.DOWN, Severity.WARNING, true, cluster.now(), text)));
        cluster.add(new Problem(
                ProblemCode.HEALTH_CHECK_FAILED,
                Severity.WARNING,
                "health check queue",
                "down on db-2: " + text,
                "see the application's log on db-2, and check its access to queue"));
        return cluster;
    }

    private static Instant at(String time) {
        return Instant.parse("2026-" + time + "Z");
    }

    private static ExampleCluster advanceTo(ExampleCluster cluster, String time) {
        return cluster.advance(Duration.between(cluster.now(), at(time)));
    }

    private static LeadershipStatus leadership(String name, String leader, String next, String since) {
        return LeadershipStatus.COLUMNS.with(
                Examples.master(leader), Map.of("name", name, "next", next, "since", at(since)));
    }

    private static ScheduleStatus job(String name, String schedule, String node, String due, String next) {
        return new ScheduleStatus(
                name,
                schedule,
                at(due),
                node,
                ScheduleStatus.RunState.DONE,
                at(due),
                Optional.of(at(due).plusSeconds(41)),
                Optional.empty(),
                Optional.of(at(next)));
    }

    private static ServiceStatus service(String name, String mode, StateCode code, String since) {
        return ServiceStatus.COLUMNS.with(
                Examples.shop(code, ""), Map.of("name", name, "mode", mode, "since", at(since)));
    }

    private static CheckStatus check(String node) {
        return new CheckStatus(
                "disk",
                node,
                "disk",
                StateCode.RUNNING,
                ExampleCluster.START,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
