package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PresenceEvents;
import io.arewealive.event.Event;
import io.arewealive.failover.PackageStatus;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps reporting that a package ran on two nodes, after the overlap has ended. An overlap can end before an alert's
 * hold time expires or a monitoring system polls, and may still have damaged data.
 */
public final class RecentOverlaps {
    private static final Duration SHOWN_FOR = Duration.ofMinutes(10);

    private RecentOverlaps() {}

    /**
     * Returns a problem for each package that may recently have run on two nodes.
     *
     * @param events the latest cluster events, oldest first
     * @param present the other current problems, which include the overlaps that have not ended
     */
    public static List<Problem> of(
            List<PackageStatus> packages, List<Event> events, List<Problem> present, Instant now) {
        Set<String> unreported =
                packages.stream().map(PackageStatus::name).collect(Collectors.toCollection(HashSet::new));
        present.stream()
                .filter(each -> each.code() == ProblemCode.PACKAGE_RUNS_TWICE)
                .forEach(each -> SubjectKind.PACKAGE.nameIn(each.subject()).ifPresent(unreported::remove));
        List<Problem> problems = new ArrayList<>();
        for (int i = events.size() - 1; i >= 0 && !unreported.isEmpty(); i--) {
            Event event = events.get(i);
            if (Duration.between(event.time(), now).abs().compareTo(SHOWN_FOR) >= 0) {
                break;
            }
            String node = event.details().get(PresenceEvents.SECOND_RUN);
            if (node != null && unreported.remove(event.subject())) {
                problems.add(problem(event, node));
            }
        }
        return problems;
    }

    private static Problem problem(Event event, String node) {
        return new Problem(
                ProblemCode.PACKAGE_RUNS_TWICE,
                Severity.CRITICAL,
                SubjectKind.PACKAGE.of(event.subject()),
                "it may have run on " + node + " and on another node at the same time",
                "check its data; this problem expires at "
                        + event.time().plus(SHOWN_FOR).truncatedTo(ChronoUnit.SECONDS));
    }
}
