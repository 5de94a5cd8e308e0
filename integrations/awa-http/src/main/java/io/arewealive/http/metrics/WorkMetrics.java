package io.arewealive.http.metrics;

import io.arewealive.check.CheckStatus;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The metrics of leaderships, jobs, packages, services and checks. Names go in the label {@code name}, even for jobs,
 * because Prometheus sets the label {@code job} itself.
 */
final class WorkMetrics {

    private static final String NAME = "name";
    private static final String NODE = "node";
    private static final String STATE = "state";

    private WorkMetrics() {}

    static void add(Exposition out, ClusterStatus status) {
        addLeaderships(out, status);
        addLastRuns(out, status.schedules());
        addJobs(out, status.jobs(), status.failingJobs());
        addPackages(out, status);
        addServices(out, status.sections().of(Section.SERVICES));
        addChecks(out, status.sections().of(Section.CHECKS));
    }

    private static void addLeaderships(Exposition out, ClusterStatus status) {
        List<LeadershipStatus> all = status.leaderships();
        if (ExclusiveWork.isKnown(status)) {
            out.gauge("awa_leadership_has_leader", "1 if a leadership has a leader; missing while that is unknown.");
            all.forEach(each -> out.sample(each.leader().isPresent(), NAME, each.name()));
        }
        out.gauge("awa_leadership_info", "The leader of a leadership, as a label.");
        all.forEach(each -> each.leader().ifPresent(leader -> out.sample(1, NAME, each.name(), NODE, leader)));
    }

    private static void addLastRuns(Exposition out, List<ScheduleStatus> jobs) {
        out.gauge("awa_job_info", "Node and outcome of the last run of a job, as labels.");
        jobs.forEach(job -> out.sample(1, NAME, job.name(), NODE, job.node(), "outcome", Words.of(job.outcome())));
        out.gauge("awa_job_last_run_timestamp_seconds", "When the last run of a job started.");
        jobs.forEach(job -> out.timestamp(Optional.of(job.began()), NAME, job.name()));
    }

    private static void addJobs(Exposition out, List<JobStatus> jobs, Set<String> failing) {
        out.gauge("awa_job_failing", "1 if a job has not succeeded since it failed, unless it is paused.");
        jobs.forEach(job -> out.sample(failing.contains(job.name()), NAME, job.name()));
        out.gauge("awa_job_state_info", "The state of a job, as a label.");
        jobs.forEach(job -> out.sample(1, NAME, job.name(), STATE, Words.of(job.state())));
        out.gauge("awa_job_last_success_timestamp_seconds", "When the last successful run of a job ended.");
        jobs.forEach(job -> out.timestamp(job.lastSuccess(), NAME, job.name()));
        out.gauge("awa_job_next_run_timestamp_seconds", "When the next run of a job is due.");
        jobs.forEach(job -> out.timestamp(job.next(), NAME, job.name()));
    }

    private static void addPackages(Exposition out, ClusterStatus status) {
        List<PackageStatus> packages = status.sections().of(Section.PACKAGES);
        out.gauge("awa_package_info", "Last known state and node of a package, as labels.");
        packages.forEach(
                each -> out.sample(1, NAME, each.name(), NODE, each.node().orElse(""), STATE, Words.of(each.state())));
        if (ExclusiveWork.isKnown(status)) {
            out.gauge("awa_package_running", "1 if a package runs, at least in part; missing while that is unknown.");
            packages.forEach(each -> out.sample(each.state().isRunning(), NAME, each.name()));
        }
    }

    private static void addServices(Exposition out, List<ServiceStatus> services) {
        out.gauge("awa_service_info", "Last known state of a service, and the severity of its alert, as labels.");
        services.forEach(each ->
                out.sample(1, NAME, each.name(), STATE, each.code().text(), "level", level(each.code(), each.cause())));
        out.gauge("awa_service_up", "1 if a service responds as expected; missing while its state is unknown.");
        services.stream()
                .filter(each -> isKnown(each.code()))
                .forEach(each -> out.sample(isUp(each.code()), NAME, each.name()));
    }

    private static void addChecks(Exposition out, List<CheckStatus> checks) {
        out.gauge("awa_check_info", "Last result of a check on a node, and the severity of its alert, as labels.");
        checks.forEach(each -> out.sample(
                1,
                NAME,
                each.name(),
                NODE,
                each.node(),
                STATE,
                each.code().text(),
                "level",
                level(each.code(), each.cause())));
        out.gauge("awa_check_passed", "1 if a check has passed on a node; missing while its result is unknown.");
        checks.stream()
                .filter(each -> isKnown(each.code()))
                .forEach(each -> out.sample(each.code() == StateCode.RUNNING, NAME, each.name(), NODE, each.node()));
    }

    private static String level(StateCode code, Optional<String> cause) {
        return Severity.of(code, cause).word();
    }

    private static boolean isKnown(StateCode code) {
        return code != StateCode.UNKNOWN && code != StateCode.NO_HEARTBEAT;
    }

    private static boolean isUp(StateCode code) {
        return code == StateCode.RUNNING || code == StateCode.CERTIFICATE_ENDS;
    }
}
