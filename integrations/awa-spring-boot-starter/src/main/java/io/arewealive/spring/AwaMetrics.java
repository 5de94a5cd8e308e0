package io.arewealive.spring;

import io.arewealive.failover.JobState;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Publishes the status of the node as gauges.
 *
 * @param recent supplies the status; it looks the node up lazily, because the node's {@code DataSource} may itself
 *     depend on the meter registry
 * @param jobNames supplies the names of the annotated jobs
 */
record AwaMetrics(RecentStatus recent, Supplier<List<String>> jobNames) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge("awa.quorum", "1 if this node has a quorum, otherwise 0", status -> status.quorum() ? 1 : 0)
                .register(registry);
        gauge("awa.voters", "Nodes that vote", status -> status.voters().size()).register(registry);
        gauge("awa.leaderships.held", "Leaderships that this node holds", AwaMetrics::heldLeaderships)
                .register(registry);
        gauge("awa.jobs.failed", "Jobs that have not succeeded since they failed", AwaMetrics::failedJobs)
                .register(registry);
        gauge(
                        "awa.idle",
                        "1 if this instance cannot run jobs and leader tasks, otherwise 0",
                        status -> status.idleReason().isPresent() ? 1 : 0)
                .register(registry);
        FunctionCounter.builder(
                        "awa.leases.lost",
                        recent,
                        each -> each.node().failover().lostLeases())
                .tag("cluster", recent.cluster())
                .description("Leases that this instance could not renew in time")
                .register(registry);
        for (JobState state : JobState.values()) {
            gauge(
                            "awa.jobs",
                            "Scheduled jobs",
                            status -> status.jobs().stream()
                                    .filter(job -> job.state() == state)
                                    .count())
                    .tag("state", Words.of(state))
                    .register(registry);
        }
        jobNames.get()
                .forEach(name -> Gauge.builder("awa.job.last.success.timestamp", () -> lastSuccess(name))
                        .tags("cluster", recent.cluster(), "name", name)
                        .baseUnit("seconds")
                        .description("When the last successful run of a job ended")
                        .register(registry));
        jobNames.get()
                .forEach(name -> gauge(
                                "awa.job.failing",
                                "1 if a job has not succeeded since it failed, unless it is paused",
                                status -> status.failingJobs().contains(name) ? 1 : 0)
                        .tag("name", name)
                        .register(registry));
        for (NodeState state : NodeState.values()) {
            gauge("awa.nodes", "Nodes as observed by this node", status -> nodes(status, state))
                    .tag("state", state.word())
                    .register(registry);
        }
        for (Severity severity : Severity.values()) {
            gauge("awa.problems", "Problems in the status of this node", status -> problems(status, severity))
                    .tag("severity", severity.word())
                    .register(registry);
        }

        for (ProblemCode code : ProblemCode.values()) {
            gauge(
                            "awa.problem",
                            "Problems with this code in the status of this node",
                            status -> status.problems().stream()
                                    .filter(problem -> problem.code() == code)
                                    .count())
                    .tag("code", code.word())
                    .register(registry);
            gauge(
                            "awa.problem.severity",
                            "Highest severity with this code: 0 none, 1 info, 2 warning, 3 critical",
                            status -> severity(status, code))
                    .tag("code", code.word())
                    .register(registry);
        }
        HealthMeters.register(recent, registry);
    }

    private Gauge.Builder<?> gauge(String name, String description, ToLongFunction<ClusterStatus> value) {
        return Gauge.builder(name, () -> value.applyAsLong(recent.get()))
                .tag("cluster", recent.cluster())
                .description(description);
    }

    private double lastSuccess(String name) {
        return recent.get().jobs().stream()
                .filter(job -> job.name().equals(name))
                .flatMap(job -> job.lastSuccess().stream())
                .mapToDouble(time -> time.toEpochMilli() / 1e3)
                .findAny()
                .orElse(Double.NaN);
    }

    private static long heldLeaderships(ClusterStatus status) {
        return status.leaderships().stream()
                .filter(each -> each.leader().equals(Optional.of(status.viewer())))
                .count();
    }

    private static long failedJobs(ClusterStatus status) {
        return status.failingJobs().size();
    }

    private static long nodes(ClusterStatus status, NodeState state) {
        return status.nodes().stream().filter(node -> node.state() == state).count();
    }

    private static long problems(ClusterStatus status, Severity severity) {
        return status.problems().stream()
                .filter(problem -> problem.severity() == severity)
                .count();
    }

    private static long severity(ClusterStatus status, ProblemCode code) {
        return status.problems().stream()
                .filter(problem -> problem.code() == code)
                .mapToLong(problem -> switch (problem.severity()) {
                    case INFO -> 1;
                    case WARNING -> 2;
                    case CRITICAL -> 3;
                })
                .max()
                .orElse(0);
    }
}
