package io.arewealive.core.alerts.rules;

import io.arewealive.status.ClusterStatus;
import java.util.Optional;

/**
 * Selects the node that writes raised and cleared alerts to the store, which is the Raft leader. Every write is
 * conditional, so it does no harm if two nodes both consider themselves the writer.
 */
public final class AlertWriter {
    private AlertWriter() {}

    /** Returns true if the node that reported this status is the alert writer. */
    public static boolean isViewer(ClusterStatus status) {
        return status.leader().equals(Optional.of(status.viewer()));
    }
}
