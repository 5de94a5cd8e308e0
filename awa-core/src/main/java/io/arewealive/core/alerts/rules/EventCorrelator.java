package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.EventFamily;
import io.arewealive.event.Event;
import io.arewealive.internal.AlertDetails;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Matches an alert to an event that has already reported the same change, so that listeners are not paged twice. For
 * example, "db-3 is offline" is published as its own event, so the alert event that follows is only informational. All
 * versions must match events in the same way.
 *
 * @param events the latest cluster events
 */
public record EventCorrelator(List<Event> events) {

    /** The maximum expected delay between an event and the first observation of the corresponding problem. */
    private static final Duration OBSERVATION_DELAY = Duration.ofSeconds(10);

    /** Returns whether a warning or critical event has reported this problem. */
    public boolean hasFailureEvent(Report report) {
        return failureEvent(report).isPresent();
    }

    /**
     * Returns true if the latest event about the problem's subject reports a failure that is at least as severe as the
     * problem. Alert events are ignored.
     *
     * <p>The age of the event does not matter. For example, a failure occurs during maintenance, which mutes its alert.
     * When the maintenance is over, the event still confirms the failure. The alert is therefore raised without the
     * extra delay for unconfirmed failures.
     */
    public boolean hasUnresolvedFailure(Report report) {
        return eventsAbout(report).stream()
                .filter(event -> AlertDetails.of(event).isEmpty())
                .reduce((earlier, later) -> later)
                .filter(event -> event.severity().compareTo(report.severity()) >= 0)
                .isPresent();
    }

    /**
     * Returns the type of the event that has already reported the alert's latest transition, if there is such an event.
     */
    Optional<String> typeOfEarlierEvent(Alert alert) {
        if (AlertPolicy.of(alert.report().problem().code()).events() == EventFamily.LOCAL) {
            return Optional.of(AlertDetails.LOCAL);
        }
        return (alert.isOpen() ? failureEvent(alert.report()) : recoveryEvent(alert))
                .map(event -> event.type().id());
    }

    /**
     * Returns the event that has already reported this problem. An event matches if it is about as recent as the
     * problem, or if it is the latest event about the subject.
     */
    private Optional<Event> failureEvent(Report report) {
        List<Event> about = eventsAbout(report);
        Instant begin = report.since().minus(OBSERVATION_DELAY);
        for (int i = about.size() - 1; i >= 0; i--) {
            Event event = about.get(i);
            boolean isLatest = i == about.size() - 1;
            if (!isLatest && event.time().isBefore(begin)) {
                break;
            }
            Optional<AlertDetails> alert = AlertDetails.of(event);
            if (alert.filter(each -> each.code().equals(report.problem().code().word()))
                    .isPresent()) {
                break; // an earlier alert for this problem; older events belong to it
            }
            if (alert.isEmpty() && event.severity().compareTo(report.severity()) >= 0) {
                return Optional.of(event);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the event that has already reported the recovery of the alert's subject. Alert events do not count.
     *
     * <p>A recovery must be reported in the same way as its failure. The result is therefore empty if only a generic
     * alert event has reported the failure.
     */
    private Optional<Event> recoveryEvent(Alert alert) {
        boolean isRaisedSpecifically = false;
        Optional<Event> last = Optional.empty();
        for (Event event : eventsAbout(alert.report())) {
            Optional<AlertDetails> details = AlertDetails.of(event);
            if (details.isEmpty()) {
                last = Optional.of(event);
            } else if (details.get().id().equals(alert.id())) {
                isRaisedSpecifically = details.get().announcedBy().isPresent() || !AlertEvents.isGeneral(event);
                last = Optional.empty();
            }
        }
        EventFamily family = AlertPolicy.of(alert.report().problem().code()).events();
        return isRaisedSpecifically
                ? last.filter(event -> family.reportsEnd(event, alert.report().severity()))
                : Optional.empty();
    }

    private List<Event> eventsAbout(Report report) {
        EventFamily family = AlertPolicy.of(report.problem().code()).events();
        String subject = report.problem().subject();
        return family == EventFamily.NONE
                ? List.of()
                : events.stream()
                        .filter(event -> AlertDetails.of(event)
                                .map(alert -> alert.subject().equals(subject))
                                .orElseGet(() -> family.isAbout(event, subject)))
                        .toList();
    }
}
