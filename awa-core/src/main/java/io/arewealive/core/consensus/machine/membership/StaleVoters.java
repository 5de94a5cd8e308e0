package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Incarnation;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.NodeProgress;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Excludes voters that have returned with an older copy of their data directory. Such a voter has forgotten its votes
 * and acknowledgments. It could vote twice, or elect a leader that lacks entries that the voter had acknowledged.
 *
 * <p>This node ignores a restarted voter until the voter has reported the end of its log and its
 * {@link IncarnationHistory}. The voter's data is outdated in either of two cases:
 *
 * <ul>
 *   <li>Its log lacks entries that the voter had applied before the restart.
 *   <li>Its history lacks an incarnation that this node knows of.
 * </ul>
 *
 * <p>If the data is outdated, this node keeps ignoring the voter's messages, and notifies the voter.
 *
 * <p>This node knows the voter's earlier state from two sources: the status facts that this node has received itself,
 * and the records that leaders have written to the log, committed or not. Leaders record each startup of a voter
 * immediately, and the voter's progress at most two seconds later.
 *
 * <p>Called from the node's loop only.
 */
public final class StaleVoters implements MachinePart {

    /** How long messages from a process that has exited may still arrive after messages from its successor. */
    private static final long OVERTAKEN_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long REPEAT_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * The pause before a request is repeated. Messages to a process that has just started may be lost, because the
     * route to it is not known yet.
     */
    private static final long ASK_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final Map<NodeId, VoterHistory> histories = BoundedMap.leastRecentlyUsed(NodeTableState.MAX_NODES);

    /**
     * The progress and incarnations that this node has received from another node, and when it last asked and notified
     * that node.
     */
    private static final class VoterHistory {
        private NodeProgress received = NodeProgress.NONE;
        private Optional<KnownStart> newestStart = Optional.empty();
        private OptionalLong outdatedStart = OptionalLong.empty();
        private OptionalLong askedNanos = OptionalLong.empty();
        private OptionalLong reportedNanos = OptionalLong.empty();
    }

    /** The newest known incarnation of a node, and when this node learned of it. */
    private record KnownStart(long incarnation, long nanos) {}

    public StaleVoters(MachineContext context, StatusPolling statusPolling, RecoveredState recovered) {
        this.context = context;
        this.statusPolling = statusPolling;
        recovered.entries().stream()
                .filter(entry -> entry.index() > recovered.commit() && entry.kind() == Entry.Kind.COMMAND)
                .forEach(this::restore);
    }

    /**
     * Restores the recorded progress of a node from a log entry. The entry need not be committed, because even then it
     * proves that the node reported this progress to a leader.
     */
    private void restore(Entry entry) {
        try {
            if (Envelope.decode(entry.payload()).command() instanceof Command.RecordProgress it) {
                VoterHistory known = of(it.node());
                known.received = known.received.merge(new NodeProgress(it.incarnation(), it.applied()));
            }
        } catch (WireException e) {
            // Skip an entry that a newer version wrote. The error is handled when the entry is committed.
        }
    }

    @Override
    public void resetForEpoch() {
        histories.clear();
    }

    /**
     * Returns the progress that the given node has reported to this node. A leader also counts the entries that the
     * node has acknowledged.
     */
    public NodeProgress received(NodeId node) {
        NodeProgress said = of(node).received;
        long acknowledged = context.raft().position(node).orElse(0);
        return said.merge(
                new NodeProgress(0, Math.min(acknowledged, context.raft().applied())));
    }

    private NodeProgress lastKnown(NodeId node) {
        return received(node).merge(context.state().progress(node));
    }

    private boolean isVoter(NodeId node) {
        return context.raft().membership().isVoter(node);
    }

    /** Returns true if Raft messages from the given node are accepted. */
    public boolean mayVote(NodeId from, long incarnation) {
        if (!isVoter(from)) {
            return true;
        }
        if (isStartUnknown(from, IncarnationHistory.of(incarnation))) {
            return false;
        }
        boolean isUnverified = isRestarted(from, incarnation) || isOutdated(from, incarnation);
        if (isUnverified) {
            askForStarts(from);
        }
        return !isUnverified;
    }

    /** Asks a node for its incarnation history, which heartbeats do not contain. */
    private void askForStarts(NodeId node) {
        if (hasElapsed(of(node).askedNanos, ASK_INTERVAL_NANOS)) {
            of(node).askedNanos = OptionalLong.of(context.nanos());
            statusPolling.askForStarts(node);
        }
    }

    /** Handles a node's reply to a status request. Returns whether its data is current. */
    public boolean answered(NodeId from, long incarnation, Message.PingReply answer) {
        // A negative ping number marks the reply to askForStarts, which contains the node's incarnation history.
        // Earlier versions send no history, so use only their current incarnation.
        Optional<IncarnationHistory> starts = answer.number() < 0
                ? Optional.of(answer.starts().orElse(IncarnationHistory.of(incarnation)))
                : Optional.empty();
        return received(from, incarnation, starts, answer.facts());
    }

    /** Handles facts from a heartbeat. Returns whether the node's data is current. */
    public boolean received(NodeId from, long incarnation, NodeFacts facts) {
        return received(from, incarnation, Optional.empty(), facts);
    }

    private boolean received(NodeId from, long incarnation, Optional<IncarnationHistory> starts, NodeFacts facts) {
        // Ignore the earlier progress of a non-voter, because it has no votes or acknowledgments to forget.
        NodeProgress before = NodeProgress.NONE;
        if (isVoter(from)) {
            if (isStartUnknown(from, starts.orElse(IncarnationHistory.of(incarnation)))
                    || lacksEntries(from, incarnation, facts)) {
                return false;
            }
            if (starts.isEmpty() && isRestarted(from, incarnation)) {
                askForStarts(from);
                return false;
            }
            before = received(from);
        }
        if (incarnation != received(from).incarnation()) {
            of(from).newestStart = Optional.of(new KnownStart(incarnation, context.nanos()));
        }
        of(from).received = before.merge(new NodeProgress(incarnation, facts.applied()));
        return true;
    }

    private boolean isRestarted(NodeId from, long incarnation) {
        long last = lastKnown(from).incarnation();
        return last > 0 && incarnation != last;
    }

    private boolean isOutdated(NodeId from, long incarnation) {
        return of(from).outdatedStart.equals(OptionalLong.of(incarnation));
    }

    /**
     * Returns true if the sender's incarnation history lacks an incarnation that this node knows of. In that case, this
     * method also reports that the sender's data is outdated. The report is omitted just after a restart of the sender,
     * because the history may then come from a late message of the previous process.
     */
    private boolean isStartUnknown(NodeId from, IncarnationHistory starts) {
        if (!starts.contradicts(received(from).incarnation())
                && !starts.contradicts(context.state().progress(from).incarnation())) {
            return false;
        }
        if (!isJustStarted(from)) {
            long count = Incarnation.count(lastKnown(from).incarnation());
            report(
                    from,
                    "it was started " + count
                            + " times before, and its data directory does not know all of these starts");
        }
        return true;
    }

    /**
     * Returns true if messages from the previous process of a node may still arrive. The log can report the new process
     * before those messages arrive.
     */
    private boolean isJustStarted(NodeId from) {
        long now = context.nanos();
        long newest = lastKnown(from).incarnation();
        KnownStart known = of(from).newestStart.orElse(null);
        if (known == null || known.incarnation() != newest) {
            of(from).newestStart = Optional.of(new KnownStart(newest, now));
            return true;
        }
        return now - known.nanos() <= OVERTAKEN_NANOS;
    }

    /**
     * Returns true if a restarted node lacks entries that it had applied before the restart. Once true, the result
     * stays true for this incarnation of the node, even if the node fetches the missing entries.
     */
    private boolean lacksEntries(NodeId from, long incarnation, NodeFacts facts) {
        long applied = lastKnown(from).applied();
        boolean isShort = isRestarted(from, incarnation) && facts.last() < applied;
        if (isShort || isOutdated(from, incarnation)) {
            of(from).outdatedStart = OptionalLong.of(incarnation);
            report(
                    from,
                    "its log ends at index " + facts.last() + ", and it had applied " + applied
                            + " before it was started again");
            return true;
        }
        return false;
    }

    private void report(NodeId from, String reason) {
        if (!hasElapsed(of(from).reportedNanos, REPEAT_NANOS)) {
            return;
        }
        of(from).reportedNanos = OptionalLong.of(context.nanos());
        String name = context.nameOf(from);
        String message = "the data directory of " + name + " is an older copy: " + reason
                + ". It lacks votes and acknowledgements given since, so it is excluded. Start it with an empty data directory, --name "
                + name
                + " and --replace (awa.node.replace=true); it then fetches everything from the others. If those can never have a quorum again, first recover the one with the newest data (recovery.md#permanently-lost-quorum)";
        context.localEvents()
                .add(
                        EventType.DEGRADED,
                        Severity.CRITICAL,
                        name,
                        SharedTexts.forAdministrator(context.setup().remedyStyle(), message),
                        Map.of("problem", reason));
        context.emit(new Effect.Send(
                from, new Message.JoinReply(context.state().clusterId(), Message.JoinResult.OLD, message)));
    }

    private boolean hasElapsed(OptionalLong sinceNanos, long nanos) {
        return sinceNanos.isEmpty() || context.nanos() - sinceNanos.getAsLong() >= nanos;
    }

    private VoterHistory of(NodeId node) {
        return histories.computeIfAbsent(node, first -> new VoterHistory());
    }
}
