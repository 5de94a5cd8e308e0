package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports nodes that cannot reach services which another node can reach; most likely their own network is broken. */
final class ReachabilityProblems {

    private static final int MAX_LISTED = 5;

    /**
     * The extra delay before a node is reported as unable to reach a service. The delay starts when the service's state
     * counts as stable ({@link ServiceRecord#steadyFrom}).
     *
     * <p>A node that cannot reach a service hands the monitoring over to another node. The original node takes the
     * monitoring back only when it reaches the service again and the service's state is stable. This delay gives the
     * original node time to do so, and thereby to avoid being reported.
     */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private ReachabilityProblems() {}

    /**
     * Returns the earliest time at which a node is reported for being unable to reach this service. The report is
     * delayed until the service has been stable for a while. If the service itself was recently down, the node's
     * network may be fine: the outage alone explains why the node failed to reach the service and handed the monitoring
     * over.
     */
    static Instant shownFrom(ServiceRecord record) {
        return record.steadyFrom().plus(MARGIN);
    }

    static List<Problem> of(Collection<Prober> available, Map<String, ServiceRecord> records, Instant now) {
        return available.stream()
                .flatMap(prober -> problem(prober, running(prober, records, now)).stream())
                .toList();
    }

    private static List<String> running(Prober prober, Map<String, ServiceRecord> records, Instant now) {
        return prober.unreachable().stream()
                .flatMap(Collection::stream)
                .filter(key -> Optional.ofNullable(records.get(key))
                        .filter(record -> record.code() == StateCode.RUNNING
                                && !shownFrom(record).isAfter(now))
                        .isPresent())
                .map(Level::nameIn)
                .toList();
    }

    private static Optional<Problem> problem(Prober prober, List<String> services) {
        if (services.isEmpty()) {
            return Optional.empty();
        }
        String more = services.size() > MAX_LISTED ? " and " + (services.size() - MAX_LISTED) + " more" : "";
        return Optional.of(new Problem(
                ProblemCode.SERVICES_UNREACHABLE,
                Severity.WARNING,
                prober.name(),
                "cannot reach services that another node can reach: "
                        + services.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                        + more,
                "check the routes and the firewall of " + prober.name()));
    }
}
