package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.failover.JobStatus;
import io.arewealive.internal.AnonymousStatus;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The health of the node, as an Actuator status with details.
 *
 * <p>A missing quorum is reported as {@code UNKNOWN}, which does not affect the health of the application. With
 * {@code DOWN}, a load balancer would remove the last surviving instance because the other instances have failed.
 */
record NodeHealth(String status, Map<String, Object> details) {

    /**
     * The health that is reported if AWA is disabled. The indicators must still exist in that case, because Spring
     * refuses to start if a health group names a missing indicator.
     */
    static final NodeHealth DISABLED = new NodeHealth("UNKNOWN", Map.of("enabled", false));

    /** Returns the result of the indicator {@code awaJoin}. */
    static NodeHealth ofFirstJoin(Awa awa) {
        return new NodeHealth(awa.awaitsFirstJoin() ? "OUT_OF_SERVICE" : "UP", Map.of());
    }

    /**
     * Returns the result of the indicator {@code awa}.
     *
     * @param isPublic whether other hosts can read the details without a login
     */
    static NodeHealth of(Awa awa, boolean isPublic) {
        ClusterStatus cluster = isPublic ? AnonymousStatus.of(awa.status()) : awa.status();
        Optional<String> refusal = awa.refusal();
        Map<String, String> leaders = new TreeMap<>();
        cluster.leaderships().forEach(each -> each.leader().ifPresent(leader -> leaders.put(each.name(), leader)));

        Map<String, Object> details = new TreeMap<>();
        details.put("cluster", cluster.cluster());
        details.put("node", cluster.viewer());
        details.put("quorum", cluster.quorum());
        details.put("nodes", cluster.summary().total());
        details.put("online", cluster.summary().online());
        details.put("leaders", leaders);
        details.put(
                "jobs",
                new TreeMap<>(cluster.jobs().stream()
                        .collect(Collectors.toMap(JobStatus::name, job -> Words.of(job.state())))));
        cluster.idleReason().ifPresent(reason -> details.put("idle", reason));
        details.put(
                "problems",
                cluster.problems().stream()
                        .map(problem -> problem.displaySubject() + ": " + problem.message())
                        .toList());
        if (refusal.isPresent()) {
            details.put("refusal", refusal.get());
            return new NodeHealth("DOWN", details);
        }
        if (awa.localState().phase() == LocalState.Phase.FAILED) {
            return new NodeHealth("DOWN", details);
        }
        return new NodeHealth(cluster.quorum() ? "UP" : "UNKNOWN", details);
    }
}
