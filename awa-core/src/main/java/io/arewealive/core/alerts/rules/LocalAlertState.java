package io.arewealive.core.alerts.rules;

import java.util.List;
import java.util.Optional;

/**
 * What a node with receivers keeps in its data directory for its next start.
 *
 * @param isRunning false after a clean stop, unless an earlier crash is still unexamined
 * @param sent the direct alert that has been sent, but not its recovery
 * @param sentTo the ids of the receivers that have this alert
 * @param awaitingSummary the ids of the receivers for which messages were skipped
 */
public record LocalAlertState(
        boolean isRunning, Optional<Alert> sent, List<String> sentTo, List<String> awaitingSummary) {

    public static final LocalAlertState NONE = new LocalAlertState(false, Optional.empty(), List.of(), List.of());
}
