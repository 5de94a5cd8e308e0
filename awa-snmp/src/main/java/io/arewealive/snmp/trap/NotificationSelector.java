package io.arewealive.snmp.trap;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the notification that one receiver gets for an event. Raising or clearing an alert causes one notification:
 * the specific notification, such as {@code awaJobFailed}, if the receiver subscribes to its event type, and otherwise
 * the general {@code awaAlertRaised} or {@code awaAlertCleared}.
 *
 * @param types the event types that the receiver subscribes to; empty for all types
 */
record NotificationSelector(Set<String> types) {

    /** The type name that selects the general alert notifications in the settings. */
    static final String ALERTS = "awa.alert";

    /** The event types that have specific notifications. Not every event of these types causes a notification. */
    static final List<String> SPECIFIC_TYPES = Stream.of(
                    EventType.NODE_STATUS,
                    EventType.LEADER,
                    EventType.MASTER,
                    EventType.QUORUM,
                    EventType.PACKAGE,
                    EventType.SERVICE,
                    EventType.CHECK,
                    EventType.DEGRADED)
            .map(EventType::id)
            .toList();

    /** Returns the name of the notification to send, if any. */
    Optional<String> of(Event event) {
        Optional<String> specific = specific(event);
        if (specific.isPresent() && asksFor(event.type().id())) {
            return specific;
        }
        return asksFor(ALERTS) ? general(event) : Optional.empty();
    }

    private boolean asksFor(String type) {
        return types.isEmpty() || types.contains(type);
    }

    private Optional<String> general(Event event) {
        if (event.type() == EventType.RESYNC && event.stream() == EventStream.LOCAL) {
            return Optional.of("awaAlertsReset");
        }
        return AlertDetails.of(event)
                .filter(alert -> alert.announcedBy()
                        .filter(type -> SPECIFIC_TYPES.contains(type) && asksFor(type))
                        .isEmpty())
                .map(alert -> alert.isRaised() ? "awaAlertRaised" : "awaAlertCleared");
    }

    private static Optional<String> specific(Event event) {
        return switch (event.type()) {
            case NODE_STATUS -> Optional.of("awaNodeStatusChanged");
            case LEADER -> Optional.of("awaLeaderChanged");
            case MASTER -> Optional.of("awaMasterChanged");
            case QUORUM ->
                AlertDetails.of(event).map(alert -> alert.isRaised() ? "awaQuorumLost" : "awaQuorumRegained");
            case PACKAGE -> ofPackage(event);
            case DEGRADED -> event.details().containsKey("job") ? ofJob(event) : Optional.empty();
            case SERVICE -> ofService(event, "awaServiceStatusChanged");
            case CHECK ->
                "removed".equals(event.details().get("state")) // counts as recovery: published only for failing checks
                        ? Optional.of("awaCheckRecovered")
                        : ofService(event, isHealthy(event) ? "awaCheckRecovered" : "awaCheckFailed");
            default -> Optional.empty();
        };
    }

    /**
     * Selects a notification when a job alert is raised or cleared, but not for a failed attempt that will be retried.
     */
    private static Optional<String> ofJob(Event event) {
        if (event.severity() != Severity.INFO) {
            return Optional.of("awaJobFailed");
        }
        return event.details().containsKey("over") ? Optional.of("awaJobRecovered") : Optional.empty();
    }

    /**
     * Selects a notification only if a node was fenced, or if the package has moved to another node or may need
     * attention. Other package events appear only in the event table.
     */
    private static Optional<String> ofPackage(Event event) {
        if (event.details().containsKey("fenced")) {
            return Optional.of("awaNodeFenced");
        }
        if (event.severity() != Severity.INFO) {
            return Optional.of("awaPackageFailed");
        }
        return event.details().containsKey("before") ? Optional.of("awaPackageMoved") : Optional.empty();
    }

    /**
     * Returns the given notification in two cases: the state of a service has changed, or the service's first known
     * state is a failure. Returns empty for all other events.
     *
     * <p>An event with the detail {@code cause} never gets a notification. That detail gives a reason why no alert is
     * needed, such as maintenance.
     */
    private static Optional<String> ofService(Event event, String notice) {
        return event.details().containsKey("code")
                        && (event.details().containsKey("previous_code") || event.severity() != Severity.INFO)
                        && !event.details().containsKey("cause")
                ? Optional.of(notice)
                : Optional.empty();
    }

    private static boolean isHealthy(Event event) {
        return StateCode.RUNNING.code().equals(event.details().get("code"));
    }
}
