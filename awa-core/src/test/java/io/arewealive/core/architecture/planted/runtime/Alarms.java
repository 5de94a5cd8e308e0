package io.arewealive.core.architecture.planted.runtime;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.util.Map;

/** Holds and publishes an alarm of its own. */
public final class Alarms {
    public ClusterEventDraft after(ReplicatedSettings settings) {
        return new ClusterEventDraft(
                EventType.DEGRADED, Severity.WARNING, "it", "for " + settings.notifyHold(), Map.of());
    }
}
