package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports nodes that cannot reach services which another node can reach; most likely their own network is broken. */
final class ReachabilityProblems {

    private static final int MAX_LISTED = 5;

    private ReachabilityProblems() {}

    static List<Problem> of(Collection<Prober> available, Map<String, ServiceRecord> records) {
        return available.stream()
                .flatMap(prober -> problem(prober, running(prober, records)).stream())
                .toList();
    }

    private static List<String> running(Prober prober, Map<String, ServiceRecord> records) {
        return prober.unreachable().stream()
                .flatMap(Collection::stream)
                .filter(key -> Optional.ofNullable(records.get(key))
                        .filter(record -> record.code() == StateCode.RUNNING)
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
                "check the routes and the firewall of " + prober.name()
                        + "; this is shown for 10 minutes after the last failure"));
    }
}
