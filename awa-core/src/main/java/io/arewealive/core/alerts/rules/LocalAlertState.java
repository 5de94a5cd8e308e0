package io.arewealive.core.alerts.rules;

import java.util.List;
import java.util.Optional;

/**
 * The alert state that a node with receivers saves in its data directory for its next startup.
 *
 * @param isRunning true if the next startup must assume a crash. A clean shutdown normally saves false. It saves true
 *     if the previous process crashed, and this process could not check whether the whole cluster was down
 * @param sent the direct alert that was sent and still needs a recovery message
 * @param sentTo the ids of the receivers that have received that alert
 * @param awaitingSummary the ids of the receivers for which messages were skipped
 */
public record LocalAlertState(
        boolean isRunning, Optional<Alert> sent, List<String> sentTo, List<String> awaitingSummary) {

    public static final LocalAlertState NONE = new LocalAlertState(false, Optional.empty(), List.of(), List.of());
}
