package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the logs of different epochs apart. A new epoch begins when the cluster is recovered or formed again.
 *
 * <p>A message from another epoch only proves that its sender is alive. When this node learns of a later epoch, it
 * immediately stops taking part in its own epoch, sets its log aside and starts over with an empty log, like a new
 * node. Called from the node's loop only.
 */
public final class Epochs {

    private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();

    private final MachineContext context;
    private final Map<NodeId, Long> conflictingNodes = new TreeMap<>();

    public Epochs(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns true if a message belongs to this node's epoch. Reports a conflict if it belongs to a different epoch
     * with the same number.
     */
    public boolean isCurrent(Input.Received in) {
        Epoch theirs = in.message().epoch();
        if (theirs.isRivalOf(context.epoch()) && conflictingNodes.put(in.from(), context.nanos()) == null) {
            context.emit(new Effect.LogLine(Severity.CRITICAL, describeConflict(in.from())));
            context.changes().changedNow();
        }
        return theirs.equals(context.epoch());
    }

    /** Returns whether a message belongs to a later epoch. */
    public boolean isLater(Input.Received in) {
        return in.message().epoch().isAfter(context.epoch());
    }

    /**
     * Switches to a new epoch and discards all state of the previous one. The other parts of the machine must be reset
     * as well.
     */
    public void begin(Epoch next) {
        if (context.raft().lastIndex() > 0) {
            reportLogSetAside(next);
        }
        context.beginEpoch(next);
        conflictingNodes.clear();
        context.emit(new Effect.NewEpoch(next));
    }

    private void reportLogSetAside(Epoch next) {
        String previous = Long.toString(context.epoch().number());
        context.localEvents()
                .add(
                        EventType.DEGRADED,
                        Severity.WARNING,
                        context.setup().self().name(),
                        "epoch " + next.number() + " of the cluster began without this node: its log of epoch "
                                + previous + " is set aside, and all data is fetched again",
                        Map.of("epoch", Long.toString(next.number()), "former", previous));
    }

    /** Switches to an epoch that this node has started itself. The other parts of the machine must be reset as well. */
    public void formed(ClusterEntry cluster) {
        String which = "cluster=" + context.setup().cluster() + " id=" + cluster.clusterId();
        context.emit(
                cluster.epoch().equals(Epoch.FIRST)
                        ? new Effect.LogLine(Severity.INFO, "bootstrapped " + which)
                        : new Effect.LogLine(
                                Severity.WARNING,
                                "formed " + which + " again as epoch "
                                        + cluster.epoch().number()
                                        + ", because its previous voters are gone or cannot reach the database; it "
                                        + describeData()));
        context.beginEpoch(cluster.epoch());
        conflictingNodes.clear();
    }

    private String describeData() {
        if (context.discovery().hasLog()) {
            return "continues with the newest data of this node and the database";
        }
        return context.raft().lastIndex() > 0 ? "continues with the data of this node" : "begins without data";
    }

    public void addProblems(List<Problem> found) {
        conflictingNodes.values().removeIf(heard -> context.nanos() - heard > REPORT_NANOS);
        conflictingNodes
                .keySet()
                .forEach(node -> found.add(new Problem(
                        ProblemCode.RECOVERED_TWICE,
                        Severity.CRITICAL,
                        context.nameOf(node),
                        describeConflict(node),
                        "stop the node whose data you want to keep, recover it once more and start it; the other then fetches everything from it;"
                                + " on this node, recover with: "
                                + context.setup().recovery())));
    }

    private String describeConflict(NodeId node) {
        return context.nameOf(node) + " and this node were both recovered by force, as epoch "
                + context.epoch().number() + ": each has writes that the other one lacks";
    }
}
