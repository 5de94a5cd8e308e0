package io.arewealive.core.runtime;

import io.arewealive.event.Event;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.Map;

/**
 * Recognizes the intermediate steps of a join or a handover. They are logged at debug level, because another event
 * reports the result. Not thread-safe.
 */
final class RoutineEvents {
    private String lastVoters = "";

    /** Returns true if an event is only an intermediate step. Call once for each event, in order. */
    boolean isRoutine(Event event) {
        if (event.severity() != Severity.INFO) {
            return false;
        }
        Map<String, String> details = event.details();
        return switch (event.type()) {
            case VOTERS -> "true".equals(details.get("joint")) || !noteVoters(details.getOrDefault("voters", ""));
            case LEADER -> "".equals(details.get("leader"));
            case NODE_STATUS ->
                NodeState.UNKNOWN.word().equals(details.get("from"))
                        && NodeState.ONLINE.word().equals(details.get("to"));
            case RESYNC -> true;
            default -> false;
        };
    }

    /** Records the current voters. Returns true if they have changed. */
    private boolean noteVoters(String voters) {
        boolean isChanged = !voters.equals(lastVoters);
        lastVoters = voters;
        return isChanged;
    }
}
