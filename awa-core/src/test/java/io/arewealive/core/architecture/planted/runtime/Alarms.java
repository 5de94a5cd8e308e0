package io.arewealive.core.architecture.planted.runtime;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Map;

/** Holds, mutes and publishes an alarm of its own. */
public final class Alarms {
    public ClusterEventDraft after(ReplicatedSettings settings) {
        return new ClusterEventDraft(
                EventType.DEGRADED, Severity.WARNING, "it", "for " + settings.notifyHold(), Map.of());
    }

    public Problem of(NodeStatus node) {
        Severity severity = node.maintenance().isPresent() ? Severity.INFO : Severity.WARNING;
        return new Problem(ProblemCode.UNKNOWN, severity, node.name(), "it is broken", "mend it");
    }
}
