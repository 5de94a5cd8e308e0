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
 * @param code the code of the alert's problem, as a word
 * @param severity the severity of the alert, which may differ from the severity of the event
 * @param subject the subject of the alert's problem
 * @param endReason why the alert was cleared; empty if it is raised
 * @param announcedBy the type of an earlier event that has already reported this change, or {@link #LOCAL}; if present,
 *     this event is only informational
 */
public record AlertDetails(
        String id,
        String code,
        Severity severity,
        String subject,
        String remedy,
        Optional<String> endReason,
        Optional<String> announcedBy) {

    /** The value of {@code announcedBy} if a local event on the affected node has already reported the change. */
    public static final String LOCAL = "local";

    /** Returns the alert details of an event, or empty if the event neither raises nor clears an alert. */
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

    /** Returns a map of event details that contains the given entries and these alert details. */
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
