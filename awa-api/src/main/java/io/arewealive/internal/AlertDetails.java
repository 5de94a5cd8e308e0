package io.arewealive.internal;

import io.arewealive.event.Event;
import io.arewealive.status.Severity;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The details of an event that reports that an alert was raised or cleared.
 *
 * @param code the code of its problem, as a word
 * @param severity that of the alert, which the event may lack
 * @param subject that of its problem
 * @param endReason why it was cleared; empty if it is raised
 * @param announcedBy the type of another event that has already reported this, or {@link #LOCAL}; the event is then information
 */
public record AlertDetails(
        String id,
        String code,
        Severity severity,
        String subject,
        String remedy,
        Optional<String> endReason,
        Optional<String> announcedBy) {

    /** Stands for a local event of the node that has the problem. */
    public static final String LOCAL = "local";

    /** Returns the details of an event; empty if it is no transition of an alert. */
    public static Optional<AlertDetails> of(Event event) {
        Map<String, String> details = event.details();
        return Optional.ofNullable(details.get("alert"))
                .map(id -> new AlertDetails(
                        id,
                        details.getOrDefault("alert_code", ""),
                        Stream.of(Severity.values())
                                .filter(each -> each.word().equals(details.get("alert_severity")))
                                .findFirst()
                                .orElse(event.severity()),
                        details.getOrDefault("alert_subject", event.subject()),
                        details.getOrDefault("remedy", ""),
                        Optional.ofNullable(details.get("alert_reason")),
                        Optional.ofNullable(details.get("announced_by"))));
    }

    /** Returns whether the alert is raised, as opposed to cleared. */
    public boolean isRaised() {
        return endReason.isEmpty();
    }

    /** Returns these details together with others. */
    public Map<String, String> with(Map<String, String> others) {
        Map<String, String> details = new TreeMap<>(others);
        details.put("alert", id);
        details.put("alert_state", isRaised() ? "raised" : "cleared");
        details.put("alert_code", code);
        details.put("alert_severity", severity.word());
        details.put("alert_subject", subject);
        endReason.ifPresentOrElse(reason -> details.put("alert_reason", reason), () -> details.put("remedy", remedy));
        announcedBy.ifPresent(type -> details.put("announced_by", type));
        return details;
    }
}
