package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.PeerFacts;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.machine.tree.TreeRouting;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.MonitoringMessage.FactsCursor;
import io.arewealive.core.consensus.step.MonitoringMessage.FactsUpdate;
import io.arewealive.core.consensus.step.MonitoringMessage.Report;
import io.arewealive.core.consensus.step.MonitoringMessage.ReportedFacts;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Distributes the facts of distant nodes, such as their software version and the state of their disk. The leader
 * collects the facts from the reports of all nodes, and replies to each report with the facts that have changed since
 * its sender last asked. An idle cluster therefore sends no updates. Called from the node's loop only.
 */
final class FactsDirectory {
    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final TreeRouting routing;
    private final Map<NodeId, Listed> entries = new TreeMap<>();
    private long term;
    private long lastChange;
    private FactsCursor cursor = FactsCursor.START;

    /**
     * The facts whose changes are distributed to other nodes. The remaining facts change either continuously or only
     * with the incarnation.
     */
    private record Summary(
            long incarnation,
            long version,
            long lag,
            DiskState disk,
            long notablePauseMillis,
            WriteProgress ofLeader) {}

    private record Listed(Summary summary, long change, NodeFacts facts, long receivedNanos) {}

    FactsDirectory(MachineContext context, StatusPolling statusPolling, TreeRouting routing) {
        this.routing = routing;
        this.context = context;
        this.statusPolling = statusPolling;
    }

    /** Returns the position of the last update that this node has received. */
    FactsCursor cursor() {
        return cursor;
    }

    /** Resets the term and the cursor, because a new epoch counts its terms from the beginning. */
    void resetForEpoch() {
        term = 0;
        cursor = FactsCursor.START;
    }

    /** Returns true if a later report from the same process has already arrived on another path. */
    boolean isOvertaken(NodeId from, long incarnation, Report report) {
        Listed latest = entries.get(from);
        return latest != null
                && latest.summary().incarnation() == incarnation
                && latest.facts().uptimeMillis() > report.facts().uptimeMillis();
    }

    /** Handles a report on the leader. */
    void reported(NodeId from, long incarnation, Report report) {
        if (term != context.raft().term()) {
            term = context.raft().term();
            entries.clear();
        }
        list(from, incarnation, report.facts());
        list(context.self(), context.setup().incarnation(), statusPolling.ownFacts());
        long seen = report.factsSeen().term() == term ? report.factsSeen().change() : 0;
        if (seen == lastChange) {
            return;
        }
        entries.keySet().removeIf(node -> context.state().table().find(node).isEmpty());
        List<ReportedFacts> changed = new ArrayList<>();
        entries.forEach((node, entry) -> {
            if (entry.change() > seen) {
                long ageMillis = (context.nanos() - entry.receivedNanos()) / 1_000_000;
                changed.add(new ReportedFacts(node, ageMillis, entry.summary().lag(), entry.facts()));
            }
        });
        routing.reply(from, new FactsUpdate(new FactsCursor(term, lastChange), changed));
    }

    private void list(NodeId node, long incarnation, NodeFacts facts) {
        boolean paused =
                facts.pausedMillis() > context.tuning().liveness().suspect().toMillis();
        var summary = new Summary(
                incarnation,
                facts.version(),
                context.lagOf(facts),
                facts.disk(),
                paused ? facts.pausedMillis() : 0,
                node.equals(context.self()) ? facts.writeProgress() : WriteProgress.NORMAL);
        Listed before = entries.get(node);
        long change = before != null && before.summary().equals(summary) ? before.change() : ++lastChange;
        entries.put(node, new Listed(summary, change, facts, context.nanos()));
    }

    /** Stores the facts in the leader's reply, except where this node has received more recent facts. */
    void updated(FactsUpdate update) {
        boolean isComplete = true;
        for (ReportedFacts each : update.changed()) {
            long atNanos = context.nanos() - each.ageMillis() * 1_000_000;
            Optional<PeerFacts.Report> known = context.peers().reportOf(each.node());
            if (context.liveness().peer(each.node()).isEmpty()) {
                // If this node does not have the row of a new node yet, do not advance the cursor. The leader then
                // sends the facts of that node again.
                isComplete &= each.node().equals(context.self());
            } else if (known.isEmpty() || atNanos - known.get().atNanos() > 0) {
                context.peers().reported(new PeerFacts.Report(each.node(), each.facts(), atNanos, each.lag()));
            }
        }
        if (isComplete) {
            cursor = update.cursor();
        }
        context.changes()
                .addRows(update.changed().stream().map(ReportedFacts::node).toList());
    }
}
