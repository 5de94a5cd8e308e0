package io.arewealive.core.fleet.rules;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster at one moment, as the controllers of one node see it. Not thread-safe. */
public final class FleetView {
    /** For this time after the first node began to monitor, new services cause no event. */
    private static final Duration STARTUP_PERIOD = Duration.ofMinutes(1);

    private final RegistrySnapshot records;
    private final ClusterStatus status;
    private final boolean isCurrent;
    private final Instant now;
    private final List<Prober> available;
    private @Nullable ActionsSnapshot actions;

    public FleetView(RecordSnapshot all, NodeSnapshot node, Instant now) {
        this.records = RegistrySnapshot.of(all);
        this.status = node.status();
        this.isCurrent = node.joined() && status.quorum();
        this.now = now;
        this.available = records.availableProbers(status);
    }

    public RegistrySnapshot records() {
        return records;
    }

    public ClusterStatus status() {
        return status;
    }

    /** Returns whether this node has a quorum and follows the log. Otherwise its records may be outdated, and it cannot write. */
    public boolean isCurrent() {
        return isCurrent;
    }

    public Instant now() {
        return now;
    }

    /** Returns the nodes that are online and can monitor something. */
    public List<Prober> available() {
        return available;
    }

    /** Computed on demand, because only a target that fails needs it. */
    public ActionsSnapshot actions() {
        if (actions == null) {
            actions = records.actionsSnapshot(status, now);
        }
        return actions;
    }

    /** Returns whether it is the turn of this node to monitor a target. */
    boolean isAssignedHere(String key) {
        return Prober.of(key, available)
                .filter(prober -> prober.node().equals(status.viewerId()))
                .isPresent();
    }

    /** Returns whether any node can promote another service in the group of this one. */
    public boolean canPromoteAnother(String key) {
        return records.allProbers().stream()
                .flatMap(prober -> prober.actions().entrySet().stream())
                .filter(each -> !each.getKey().equals(key) && each.getValue().contains(ActionType.PROMOTE.word()))
                .anyMatch(each -> actions().masterRules().isSameGroup(key, each.getKey()));
    }

    boolean isStartingUp() {
        return records.allProbers().stream().noneMatch(prober -> prober.since().isBefore(now.minus(STARTUP_PERIOD)));
    }
}
