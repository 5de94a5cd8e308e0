package io.arewealive.core.alerts.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.EventFamily;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.SubjectKind;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the cluster event that is published when an alert is raised or cleared.
 *
 * <p>Alerts reuse existing event types. With a new event type, nodes of earlier versions could no longer read the log,
 * so a deployment could not be rolled back after an alert.
 */
public final class AlertEvents {
    private static final String JOB = "job";

    private AlertEvents() {}

    /**
     * Returns the cluster event for the latest transition of an alert.
     *
     * @param jobs the current states of the jobs
     */
    public static ClusterEventDraft of(Alert alert, EventCorrelator earlier, List<JobStatus> jobs) {
        Optional<String> announcedBy = earlier.typeOfEarlierEvent(alert);
        Problem problem = alert.report().problem();
        Optional<String> job = SubjectKind.JOB.nameIn(problem.subject());
        if (job.isPresent() && AlertPolicy.of(problem.code()).events() == EventFamily.JOB && announcedBy.isEmpty()) {
            return alert.isOpen() ? jobFailed(alert, job.get()) : jobRecovered(alert, job.get(), jobs);
        }
        return general(alert, announcedBy);
    }

    /**
     * Adds the alert's details to an event about the alert's subject, such as a package event. The result is published,
     * instead of a generic alert event, to report that the alert was raised or cleared.
     */
    public static ClusterEventDraft specific(Alert alert, ClusterEventDraft event) {
        return new ClusterEventDraft(
                event.type(),
                event.severity(),
                event.subject(),
                event.message(),
                details(alert, Optional.empty()).with(event.details()));
    }

    private static ClusterEventDraft jobFailed(Alert alert, String job) {
        Problem problem = alert.report().problem();
        JobState state = switch (problem.code()) {
            case JOB_LOST -> JobState.LOST;
            case JOB_OVERDUE -> JobState.OVERDUE;
            case JOB_HANGING -> JobState.HANGING;
            case JOB_UNREGISTERED -> JobState.UNREGISTERED;
            default -> JobState.FAILED;
        };
        return new ClusterEventDraft(
                EventType.DEGRADED,
                problem.severity(),
                problem.subject(),
                "job " + job + ": " + problem.message(),
                details(alert, Optional.empty())
                        .with(Map.of(JOB, job, "state", Words.of(state), "problem", problem.message())));
    }

    private static ClusterEventDraft jobRecovered(Alert alert, String job, List<JobStatus> jobs) {
        String state = Words.of(jobs.stream()
                .filter(each -> each.name().equals(job))
                .map(JobStatus::state)
                .findFirst()
                .orElse(JobState.UNREGISTERED));
        boolean isMuted =
                alert.end().filter(end -> end.reason() == EndReason.MUTED).isPresent();
        return new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.INFO,
                alert.report().problem().subject(),
                "job " + job + (isMuted ? " is muted by maintenance" : " no longer has a problem") + ", and is "
                        + state,
                details(alert, Optional.empty()).with(Map.of(JOB, job, "state", state, "over", "true")));
    }

    private static ClusterEventDraft general(Alert alert, Optional<String> announcedBy) {
        Report report = alert.report();
        Problem problem = report.problem();
        String subject = report.node().orElse(problem.subject());
        String where = problem.displaySubject() + (subject.equals(problem.subject()) ? "" : " on " + subject);
        return new ClusterEventDraft(
                EventType.DEGRADED,
                alert.isOpen() && announcedBy.isEmpty() ? problem.severity() : Severity.INFO,
                subject,
                where + ": "
                        + alert.end()
                                .map(end -> "the alert " + problem.code().word() + " is "
                                        + end.reason().text())
                                .orElse(report.plainMessage()),
                details(alert, announcedBy)
                        .with(alert.isOpen() ? Map.of("problem", report.plainMessage()) : Map.of("over", "true")));
    }

    private static AlertDetails details(Alert alert, Optional<String> announcedBy) {
        Problem problem = alert.report().problem();
        return new AlertDetails(
                alert.id(),
                problem.code().word(),
                problem.severity(),
                problem.subject(),
                problem.remedy(),
                alert.end().map(end -> Words.of(end.reason())),
                announcedBy);
    }

    /**
     * Returns true if the event is a generic alert event, as opposed to a job or package event that carries alert
     * details.
     */
    static boolean isGeneral(Event event) {
        return AlertDetails.of(event).isPresent()
                && event.type() != EventType.PACKAGE
                && !event.details().containsKey(JOB);
    }

    /**
     * Returns a local, unnumbered event for an alert. The event is used in two cases in which no cluster event can be
     * delivered: for {@link DirectAlerts}, which a node sends when it cannot store alerts, and for an alert that is
     * being resent.
     */
    public static Event unnumbered(Alert alert) {
        ClusterEventDraft draft = general(alert, Optional.empty());

        return new Event(
                EventStream.LOCAL,
                0,
                alert.end().map(Alert.End::time).orElse(alert.report().since()),
                alert.isQuorumLoss() ? EventType.QUORUM : draft.type(),
                draft.severity(),
                draft.subject(),
                draft.message(),
                draft.details());
    }

    /**
     * Returns the events for a receiver that may have missed notifications: a resync event, followed by one event for
     * each open alert.
     */
    static List<Event> afterGap(List<Alert> open, Instant now) {
        List<Event> events = new ArrayList<>();
        events.add(new Event(
                EventStream.LOCAL,
                0,
                now,
                EventType.RESYNC,
                Severity.INFO,
                "alerts",
                "notifications may be missing; " + open.size() + " alerts are open, and are sent again",
                Map.of()));
        open.forEach(each -> events.add(unnumbered(each)));
        return events;
    }
}
