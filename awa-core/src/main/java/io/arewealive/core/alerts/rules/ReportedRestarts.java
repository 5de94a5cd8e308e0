package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Hides an automatic restart from alerting once an alert has reported that restart. The status keeps showing a restart
 * for minutes, so that polling monitoring systems notice it. The alert must not stay open that long: it has to be
 * resolved promptly, so that the next crash raises a new alert.
 */
public final class ReportedRestarts {

    private ReportedRestarts() {}

    /** Returns the problems of a status, without the restarts that an alert has already covered. */
    public static List<Problem> removeFrom(ClusterStatus status, List<Event> events) {
        return status.problems().stream()
                .filter(each ->
                        each.code() != ProblemCode.SERVICE_RESTARTED || !isCovered(each.subject(), status, events))
                .toList();
    }

    private static boolean isCovered(String subject, ClusterStatus status, List<Event> events) {
        Optional<Instant> runningSince = status.sections().of(Section.SERVICES).stream()
                .filter(service -> SubjectKind.SERVICE.of(service.name()).equals(subject))
                .map(ServiceStatus::since)
                .findAny();
        if (runningSince.isEmpty()) {
            return false;
        }
        for (int i = events.size() - 1; i >= 0; i--) {
            AlertDetails alert = AlertDetails.of(events.get(i)).orElse(null);
            if (alert != null && alert.subject().equals(subject) && isOutage(alert.code())) {
                return alert.isRaised() || events.get(i).time().isAfter(runningSince.get());
            }
        }
        return false;
    }

    private static boolean isOutage(String code) {
        return code.equals(ProblemCode.SERVICE_DOWN.word()) || code.equals(ProblemCode.SERVICE_RESTARTED.word());
    }
}
