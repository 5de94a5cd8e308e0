package io.arewealive.core.fleet.rules;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.Fault;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster at one moment, as the controllers of one node see it. Not thread-safe. */
public final class FleetView {
    /** The period after the first node starts monitoring during which newly seen services cause no event. */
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

    /**
     * Returns whether this node has a quorum and follows the log. Otherwise its records may be outdated, and it cannot
     * write.
     */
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

    /**
     * Returns the snapshot for decisions about actions. It is computed lazily, because usually only failing targets
     * need it.
     */
    public ActionsSnapshot actions() {
        if (actions == null) {
            actions = records.actionsSnapshot(status, now);
        }
        return actions;
    }

    /** Returns true if this node is the node that is assigned to monitor the target. */
    boolean isAssignedHere(String key) {
        return Prober.of(key, available)
                .filter(prober -> prober.node().equals(status.viewerId()))
                .isPresent();
    }

    /** Returns the fault that this node has stored for a target. */
    Fault storedFault(String key) {
        return available.stream()
                .filter(prober -> prober.node().equals(status.viewerId()))
                .map(prober -> prober.faultOf(key))
                .findFirst()
                .orElse(Fault.NONE);
    }

    /** Returns whether this node has a maintenance window of its own. */
    boolean isDrained() {
        return status.nodes().stream().anyMatch(node -> node.id().equals(status.viewerId()) && node.isDrained());
    }

    /** Returns whether any node can promote another service in the given service's group. */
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
