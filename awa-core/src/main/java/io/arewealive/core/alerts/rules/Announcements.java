package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.Topic;
import io.arewealive.event.Event;
import io.arewealive.internal.AlertDetails;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether another event has already reported a transition, such as that of a node which is lost. Nobody is then alarmed again.
 *
 * @param events the latest cluster events
 */
public record Announcements(List<Event> events) {

    /** How much later than its event a problem may be observed. */
    private static final Duration OBSERVATION_DELAY = Duration.ofSeconds(10);

    /** Returns whether an event has alarmed for a problem. */
    public boolean contain(Report report) {
        return ofRaise(report).isPresent();
    }

    /** Returns the type of the event that has reported the latest transition of an alert, if there is one. */
    Optional<String> of(Alert alert) {
        if (AlertPolicy.of(alert.report().problem().code()).topic() == Topic.LOCAL) {
            return Optional.of(AlertDetails.LOCAL);
        }
        return (alert.isOpen() ? ofRaise(alert.report()) : ofEnd(alert))
                .map(event -> event.type().id());
    }

    /** An alarm counts if it is about as recent as the problem, or if nothing has happened since. */
    private Optional<Event> ofRaise(Report report) {
        List<Event> about = about(report);
        Instant begin = report.since().minus(OBSERVATION_DELAY);
        for (int i = about.size() - 1; i >= 0; i--) {
            Event event = about.get(i);
            if (i < about.size() - 1 && event.time().isBefore(begin)) {
                break;
            }
            Optional<AlertDetails> alert = AlertDetails.of(event);
            if (alert.filter(each -> each.code().equals(report.problem().code().word()))
                    .isPresent()) {
                break; // earlier alarms belong to that alert
            }
            if (alert.isEmpty() && event.severity().compareTo(report.severity()) >= 0) {
                return Optional.of(event);
            }
        }
        return Optional.empty();
    }

    /** An alert that was raised by the general event is also cleared by it. */
    private Optional<Event> ofEnd(Alert alert) {
        boolean isRaisedSpecifically = false;
        Optional<Event> last = Optional.empty();
        for (Event event : about(alert.report())) {
            Optional<AlertDetails> details = AlertDetails.of(event);
            if (details.isEmpty()) {
                last = Optional.of(event);
            } else if (details.get().id().equals(alert.id())) {
                isRaisedSpecifically = details.get().announcedBy().isPresent() || !AlertEvents.isGeneral(event);
                last = Optional.empty();
            }
        }
        Topic topic = AlertPolicy.of(alert.report().problem().code()).topic();
        return isRaisedSpecifically
                ? last.filter(event -> topic.reportsEnd(event, alert.report().severity()))
                : Optional.empty();
    }

    private List<Event> about(Report report) {
        Topic topic = AlertPolicy.of(report.problem().code()).topic();
        String subject = report.problem().subject();
        return topic == Topic.NONE
                ? List.of()
                : events.stream()
                        .filter(event -> AlertDetails.of(event)
                                .map(alert -> alert.subject().equals(subject))
                                .orElseGet(() -> topic.isAbout(event, subject)))
                        .toList();
    }
}
