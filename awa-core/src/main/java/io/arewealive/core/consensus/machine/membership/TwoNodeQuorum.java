package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.machine.context.RaftPermission;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Allows one of two voters to continue without the other, but never both at once. A tie-breaker outside the cluster
 * stores a record that says which node may do so. The record contains either a node's name or <em>both</em>.
 *
 * <ol>
 *   <li>While the record says <em>both</em>, every decision must be on the disks of both nodes. Whichever node remains
 *       therefore has everything that was decided.
 *   <li>A node that loses its peer claims the record by writing its own name into the record. The node decides alone
 *       once the tie-breaker has confirmed the write. If the peer is alive but partitioned, the peer finds that name in
 *       the record and decides nothing.
 *   <li>When the peer is back and has nearly caught up, each decision needs both nodes again. Once the peer has
 *       everything that was decided in its absence, the record is set to <em>both</em>. Only the node named in the
 *       record may do that, either as the leader or as a follower of its peer.
 * </ol>
 *
 * <p>Just before a claim, the node tests the tie-breaker by writing <em>both</em> once more. The test makes it unlikely
 * that the claim is sent to a hanging tie-breaker. Such a tie-breaker could apply the claim much later, when the peer
 * is back and the claiming node is lost. The peer would then be locked out.
 *
 * <p>Only a confirmed write grants the permission to decide alone. It is not enough for a node to read its own name in
 * the record, because an earlier write whose reply was lost may still be in transit. Only a new write prevents that
 * earlier write from taking effect. The node loses the permission when it attempts its next write, or when another node
 * decides.
 *
 * <p>The record also contains the last known incarnation of each node, so that a node with an older copy of its data
 * directory cannot claim the record. If the record's number is lower than a number seen before, the record comes from a
 * backup. Only the node that last decided alone may claim such a record.
 *
 * <p>Called from the node's loop only.
 */
public final class TwoNodeQuorum implements MachinePart {

    private static final String REPAIR_REMEDY =
            "fix the reported cause; the tie-breaker is contacted again automatically";
    private static final String RECOVERY_REMEDY =
            "; if that node is permanently lost, stop this node and recover it with: ";
    private static final long IDLE_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long RETRY_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();
    /** How long this node waits after startup to hear from the other voter before it considers that voter lost. */
    private static final long FIRST_HEARTBEAT_TIMEOUT_NANOS =
            Duration.ofSeconds(3).toNanos();

    private final MachineContext context;
    private final StaleVoters staleVoters;
    private boolean isRecordKnown;
    private TieBreakerPlace place = TieBreakerPlace.AWAY;
    private Optional<TieBreakerRecord> record = Optional.empty();
    private Optional<TieBreakerRecord> highest = Optional.empty();
    private Optional<Request> pendingRequest = Optional.empty();
    private long lastRequest;
    private long lastReadNanos;
    /** The number of the last record that this node tried to write. That write may still be in transit. */
    private long unconfirmedNumber;

    private Optional<SoloRight> soloRight = Optional.empty();
    /** Whether Raft is currently allowed to decide without the other voter. */
    private boolean decidesAlone;

    /** Whether the tie-breaker has confirmed a write in this step. */
    private boolean hasJustWritten;

    private boolean wasLost;
    private Membership membership = Membership.none();
    private long jointTerm = -1;
    private long jointFromIndex;
    private Optional<String> problem = Optional.empty();

    /**
     * The permission to decide without the other node. It becomes invalid as soon as this node receives log entries, a
     * Raft heartbeat or a snapshot from another node.
     */
    private record SoloRight(NodeId other, long remoteUpdates) {}

    /** A request to the tie-breaker, and the value of {@link RaftView#remoteUpdates} when it was sent. */
    private record Request(long number, Optional<TieBreakerRecord> write, long remoteUpdates, long atNanos) {}

    public TwoNodeQuorum(MachineContext context, StaleVoters staleVoters) {
        this.context = context;
        this.staleVoters = staleVoters;
        this.lastReadNanos = context.nanos() - IDLE_INTERVAL_NANOS;
    }

    @Override
    public void resetForEpoch() {
        pendingRequest = Optional.empty();
        soloRight = Optional.empty();
        decidesAlone = false;
        jointTerm = -1;
        readSoon();
    }

    public void answered(long question, TieBreakerAnswer answer) {
        Request request =
                pendingRequest.filter(each -> each.number() == question).orElse(null);
        if (request == null) {
            return;
        }
        pendingRequest = Optional.empty();
        if (answer instanceof TieBreakerAnswer.Found found) {
            found(found);
        } else if (answer instanceof TieBreakerAnswer.Written) {
            written(request, request.write().orElseThrow());
        } else if (answer instanceof TieBreakerAnswer.Conflict) {
            readSoon();
        } else if (answer instanceof TieBreakerAnswer.Failed failed) {
            problem = Optional.of(failed.reason());
            isRecordKnown = false;
            lastReadNanos = context.nanos();
        } else {
            throw new AssertionError("unhandled " + answer);
        }
        reached(problem.isEmpty() ? place : TieBreakerPlace.AWAY);
    }

    private void reached(TieBreakerPlace now) {
        if (!context.member().tieBreaker().equals(now)) {
            context.member().tieBreakerChanged(now);
            context.changes().changedNow();
        }
    }

    private void found(TieBreakerAnswer.Found found) {
        boolean isChanged = !found.record().equals(record);
        if (isChanged && soloRight.isPresent()) {
            requireBoth(); // Stop deciding alone, because the record was restored from a backup or changed manually.
            soloRight = Optional.empty();
        }
        record = found.record();
        place = new TieBreakerPlace(found.mark());
        highest = newest(highest, found.highest());
        isRecordKnown = true;
        lastReadNanos = context.nanos();
        if (isChanged) {
            context.changes().changedNow();
        }
    }

    private void written(Request request, TieBreakerRecord now) {
        record = Optional.of(now);
        hasJustWritten = true;
        isRecordKnown = true;
        boolean isBehind = isRecordOutdated();
        highest = newest(highest, record);
        lastReadNanos = context.nanos();
        context.changes().changedNow();
        boolean isMine = now.alone().equals(Optional.of(context.self()));
        if (isMine && !isBehind) {
            soloRight = other().map(other -> new SoloRight(other, request.remoteUpdates()));
            soloRight.ifPresent(this::decideAlone);
        }
    }

    private static Optional<TieBreakerRecord> newest(Optional<TieBreakerRecord> one, Optional<TieBreakerRecord> other) {
        return one.isEmpty()
                        || other.filter(o -> o.number() > one.get().number()).isPresent()
                ? other
                : one;
    }

    private void readSoon() {
        isRecordKnown = false;
        lastReadNanos = context.nanos() - IDLE_INTERVAL_NANOS;
    }

    private boolean isUsed() {
        return context.member().tieBreaker().isGiven()
                && context.member().inCluster()
                && context.raft().membership().has(QuorumRule.MAJORITY)
                && (context.raft().lastIndex() > 0 || QuorumChoice.own(context) == QuorumSetting.INSTANCES);
    }

    public void tick() {
        if (!isUsed() && soloRight.isEmpty()) {
            return;
        }
        if (!membership.equals(context.raft().membership())) {
            membership = context.raft().membership();
            // Make updateMode recompute jointFromIndex, so that it includes the new membership entry. The other node
            // must reach that index before the tie-breaker record can be set back to "both".
            jointTerm = -1;
            readSoon();
        }
        Optional<NodeId> other = other();
        if (soloRight.isPresent()
                && !soloRight.equals(
                        other.map(it -> new SoloRight(it, context.raft().remoteUpdates())))) {
            soloRight = Optional.empty();
            requireBoth();
        }
        other.ifPresent(this::updateMode);
        Invariants.require(!decidesAlone || soloRight.isPresent(), "alone without the right");
        pendingRequest
                .filter(it -> it.atNanos() + TIMEOUT_NANOS - context.nanos() <= 0)
                .ifPresent(it -> answered(
                        it.number(),
                        new TieBreakerAnswer.Failed(
                                "it has not answered for " + TIMEOUT_NANOS / 1_000_000_000 + " s")));
        if (pendingRequest.isPresent()) {
            return;
        }
        boolean isLost = other.filter(this::isLost).isPresent();
        // When the other node has just been lost, read the record again, because that node may have changed it shortly
        // before.
        boolean isNewlyLost = isLost && !wasLost;
        wasLost = isLost;
        Optional<TieBreakerRecord> next = isRecordKnown ? other.flatMap(this::nextRecord) : Optional.empty();
        hasJustWritten = false;
        boolean needsWrite = next.isPresent() || (other.filter(this::isDoubtful).isPresent() && !isRecordOutdated());
        // Clear the problem only if no write is outstanding, because a tie-breaker that answers only reads is of no
        // use.
        if (isRecordKnown && !needsWrite) {
            problem = Optional.empty();
            reached(place);
        }
        if (next.isPresent()) {
            write(next.get());
        } else if (isNewlyLost || nextReadNanos() - context.nanos() <= 0) {
            sendRequest(Optional.empty());
        }
    }

    /**
     * Returns the other voter if this node is one of exactly two voters. During a membership change, there are two sets
     * of voters: the outgoing and the incoming set. A set of two then counts only if the tie-breaker record names the
     * same two nodes.
     */
    private Optional<NodeId> other() {
        Membership current = context.raft().membership();
        Set<NodeId> incoming = current.rule() == QuorumRule.MAJORITY ? current.voters() : Set.of();
        Set<NodeId> outgoing = current.outgoingRule() == QuorumRule.MAJORITY ? current.outgoing() : Set.of();
        for (Set<NodeId> voters : List.of(incoming, outgoing)) {
            boolean isMeant =
                    !current.isJoint() || record.filter(it -> it.isOf(voters)).isPresent();
            if (voters.size() == 2 && voters.contains(context.self()) && isMeant) {
                return voters.stream().filter(id -> !id.equals(context.self())).findFirst();
            }
        }
        return Optional.empty();
    }

    /** Switches Raft between deciding with both nodes and deciding alone, depending on the state of the other node. */
    private void updateMode(NodeId other) {
        RaftView raft = context.raft();
        if (context.isLeader() && jointTerm != raft.term()) {
            jointTerm = raft.term();
            jointFromIndex = raft.lastIndex();
        }
        boolean isServed = isAvailable(other) && canDecide(other);
        if (decidesAlone && isServed) {
            requireBoth();
        } else if (!decidesAlone && !isServed) {
            soloRight.ifPresent(this::decideAlone);
        }
    }

    private void decideAlone(SoloRight given) {
        decidesAlone = true;
        context.outbox().toRaft(new RaftInput.Alone(given.other(), given.remoteUpdates()));
    }

    private void requireBoth() {
        decidesAlone = false;
        jointTerm = context.raft().term();
        jointFromIndex = context.raft().lastIndex();
        context.outbox().toRaft(new RaftInput.Together());
    }

    /** Returns the record to write now, if it has to change. */
    private Optional<TieBreakerRecord> nextRecord(NodeId other) {
        Optional<NodeId> named = record.filter(it -> isAbout(it, other)).flatMap(TieBreakerRecord::alone);
        if (named.equals(Optional.of(other)) || isOfLaterEpoch()) {
            return Optional.empty();
        }
        boolean isMine = named.isPresent();
        if (isRecordOutdated() && decidedLast(other)) {
            // The record is outdated, and only the other node may correct it, because that node was the last to decide
            // alone. This node therefore normally writes nothing. The exception is a record that names this node,
            // because the other node never changes such a record. Write the other node's name into it, so that the
            // other node can correct it.
            return isMine && isAvailable(other) ? Optional.of(nextRecord(other, Optional.of(other))) : Optional.empty();
        }
        boolean isDoubtful = isDoubtful(other);
        if (soloRight.isEmpty() && mayClaim(other) && (isLost(other) || (isMine && !canDecide(other)))) {
            boolean isFirstStep = !isMine && !isRecordOutdated() && !hasJustWritten;
            return Optional.of(nextRecord(other, isFirstStep ? Optional.empty() : Optional.of(context.self())));
        }
        boolean isFirst = record.filter(it -> isAbout(it, other)).isEmpty();
        if (isFirst && !hasSameTieBreaker(other)) {
            return Optional.empty();
        }
        // True if this node must correct the record itself, even as a follower. The other node never changes a record
        // that names this node. It also may not know that a write by this node is unconfirmed, or that the record is
        // outdated.
        boolean knowsMore = isMine || isDoubtful || isRecordOutdated();
        boolean mayEnd = !decidesAlone && isAvailable(other) && (hasEverything(other) || (follows(other) && knowsMore));
        TieBreakerRecord both = nextRecord(other, Optional.empty());
        boolean isSaid = record.filter(both::hasSameContent).isPresent() && !isRecordOutdated() && !isDoubtful;
        return mayEnd && !isSaid ? Optional.of(both) : Optional.empty();
    }

    /** Returns true if an unconfirmed write by this node may still reach the tie-breaker. */
    private boolean isDoubtful(NodeId other) {
        return record.filter(it -> isAbout(it, other) && it.number() < unconfirmedNumber)
                .isPresent();
    }

    /** Returns whether both nodes use the same tie-breaker. With different ones, both could continue alone. */
    private boolean hasSameTieBreaker(NodeId other) {
        return context.tieBreakerOf(other).equals(place);
    }

    private TieBreakerRecord nextRecord(NodeId other, Optional<NodeId> alone) {
        var starts = new TreeMap<NodeId, Long>();
        starts.put(context.self(), context.setup().incarnation());
        long heard = staleVoters
                .received(other)
                .merge(context.state().progress(other))
                .incarnation();
        long before = record.map(it -> it.starts().getOrDefault(other, 0L)).orElse(0L);
        starts.put(other, heard == 0 ? before : heard);
        return new TieBreakerRecord(
                record.map(TieBreakerRecord::number).orElse(0L) + 1, context.epoch(), starts, alone);
    }

    private boolean isAbout(TieBreakerRecord it, NodeId other) {
        return it.epoch().equals(context.epoch()) && it.isOf(Set.of(context.self(), other));
    }

    private boolean isOfLaterEpoch() {
        return record.filter(
                        it -> it.epoch().isAfter(context.epoch()) || it.epoch().isRivalOf(context.epoch()))
                .isPresent();
    }

    /** Returns whether the current record is missing or older than one seen before. */
    private boolean isRecordOutdated() {
        return highest.filter(it -> it.epoch().equals(context.epoch()))
                .filter(it -> record.map(
                                now -> now.number() < it.number() || (now.number() == it.number() && !now.equals(it)))
                        .orElse(true))
                .isPresent();
    }

    private boolean decidedLast(NodeId other) {
        return highest.flatMap(TieBreakerRecord::alone).equals(Optional.of(other));
    }

    /** Returns whether the tie-breaker record and this node's own state allow this node to claim the record. */
    private boolean mayClaim(NodeId other) {
        boolean isFit = context.member().disk() == DiskState.WORKS
                && !context.member().isLeaving()
                && context.discovery().permission() == RaftPermission.ALL;
        Optional<TieBreakerRecord> basis = isRecordOutdated()
                ? highest.filter(it -> it.alone().isPresent() && it.number() >= unconfirmedNumber)
                : record;
        return isFit
                && !isOutdatedCopy()
                && basis.filter(it -> isAbout(it, other)).isPresent();
    }

    /** Returns whether the other node can take part in decisions, or has nearly caught up. */
    private boolean canDecide(NodeId other) {
        return context.isLeader() ? isNearlyCaughtUp(other) : follows(other);
    }

    private boolean follows(NodeId other) {
        return context.raft().leader().equals(Optional.of(other))
                && context.raft().quorum();
    }

    private boolean isNearlyCaughtUp(NodeId other) {
        long matched = context.raft().position(other).orElse(0);
        return matched > 0
                && context.raft().lastIndex() - matched
                        <= context.tuning().raft().promoteWithin();
    }

    /**
     * Returns true if the other node has fully rejoined: it has on disk every entry that may have been committed
     * without it, and every later commit has required both nodes.
     */
    private boolean hasEverything(NodeId other) {
        return context.isLeader()
                && jointTerm == context.raft().term()
                && !context.raft().membership().isJoint()
                && context.raft().position(other).orElse(0) >= jointFromIndex;
    }

    private boolean isAvailable(NodeId other) {
        return stateOf(other) == NodeState.ONLINE && context.peers().canWrite(other);
    }

    private NodeState stateOf(NodeId other) {
        return context.liveness().peer(other).map(Peer::state).orElse(NodeState.UNKNOWN);
    }

    private boolean isLost(NodeId other) {
        return switch (stateOf(other)) {
            case ONLINE, SUSPECT -> !context.peers().canWrite(other);
            case OFFLINE, LEFT -> true;
            case UNKNOWN -> context.clock().uptimeNanos() > FIRST_HEARTBEAT_TIMEOUT_NANOS;
        };
    }

    private void write(TieBreakerRecord next) {
        soloRight = Optional.empty();
        unconfirmedNumber = next.number();
        sendRequest(Optional.of(next));
    }

    private void sendRequest(Optional<TieBreakerRecord> write) {
        assert pendingRequest.isEmpty() : "two requests to the tie-breaker";
        pendingRequest =
                Optional.of(new Request(++lastRequest, write, context.raft().remoteUpdates(), context.nanos()));
        context.emit(new Effect.QueryTieBreaker(lastRequest, context.state().clusterId(), write));
    }

    /**
     * Returns a problem of the tie-breaker that operators should know about. It is reported in advance, while
     * everything still works.
     */
    public Optional<Problem> problem() {
        if (!isUsed()) {
            return Optional.empty();
        }
        Optional<NodeId> other = other();
        if (other.isEmpty()) {
            boolean isWanted = context.raft().membership().voters().size() == 1
                    && !context.member().tieBreaker().isReached();
            if (!isWanted) {
                return Optional.empty();
            }
            return problem.map(reason -> problem(
                    ProblemCode.TIE_BREAKER_UNAVAILABLE,
                    Severity.WARNING,
                    "the tie-breaker (awa.tie-breaker) cannot be reached, and without it two nodes cannot replace each other: "
                            + reason,
                    REPAIR_REMEDY));
        }
        String name = context.nameOf(other.get());
        if (!context.member().tieBreaker().isReached()) {
            return problem.map(reason -> problem(
                    ProblemCode.TIE_BREAKER_UNAVAILABLE,
                    Severity.WARNING,
                    (isAvailable(other.get())
                                    ? "losing " + name
                                            + " would block writes, because the tie-breaker (awa.tie-breaker) cannot be reached: "
                                    : "without " + name
                                            + " this node depends on the tie-breaker (awa.tie-breaker), which cannot be reached: ")
                            + reason,
                    REPAIR_REMEDY));
        }
        String start = "start " + name + RECOVERY_REMEDY + context.setup().recovery();
        if (isRecordOutdated()) {
            return Optional.of(problem(
                    ProblemCode.TIE_BREAKER_OUTDATED,
                    Severity.CRITICAL,
                    "the tie-breaker has an outdated record, as after a restore from a backup: no node continues alone based on it",
                    highest.flatMap(TieBreakerRecord::alone)
                            .map(last -> "start " + context.nameOf(last) + RECOVERY_REMEDY
                                    + context.setup().recovery())
                            .orElse(start)));
        }
        if (isOutdatedCopy()) {
            return Optional.of(problem(
                    ProblemCode.DATA_OUTDATED,
                    Severity.CRITICAL,
                    "the data directory is older than this node's last startup recorded by the tie-breaker, so this node does not continue alone",
                    start));
        }
        Optional<TieBreakerRecord> ofBoth = record.filter(it -> isAbout(it, other.get()));
        if (ofBoth.isEmpty() && isAvailable(other.get())) {
            return Optional.of(problem(
                    ProblemCode.NO_REDUNDANCY,
                    Severity.INFO,
                    "losing " + name + " would block writes: the tie-breaker has no record of these two nodes yet",
                    "wait a moment"));
        }
        Optional<NodeId> named = ofBoth.flatMap(TieBreakerRecord::alone);
        if (named.equals(other) && !follows(other.get())) {
            return Optional.of(problem(
                    ProblemCode.OTHER_NODE_DECIDES,
                    Severity.CRITICAL,
                    "this node cannot write, because the tie-breaker lets the other node continue alone: " + name,
                    "repair the network between the two nodes, or start " + name + RECOVERY_REMEDY
                            + context.setup().recovery()));
        }
        if (!isAvailable(other.get())) {
            return Optional.empty();
        }
        return named.map(it -> problem(
                ProblemCode.NO_REDUNDANCY,
                Severity.INFO,
                "losing " + context.nameOf(it)
                        + " would block writes: the other node is still fetching the changes that it missed",
                "wait a moment"));
    }

    private static Problem problem(ProblemCode code, Severity severity, String message, String remedy) {
        return new Problem(code, severity, "witness", message, remedy);
    }

    /**
     * Returns true if the record contains an incarnation of this node that its data directory does not know, so the
     * directory is an older copy.
     */
    private boolean isOutdatedCopy() {
        return record.map(it -> it.starts().getOrDefault(context.self(), 0L))
                .filter(context.setup().starts()::contradicts)
                .isPresent();
    }

    @Override
    public long deadlineNanos() {
        if (!isUsed()) {
            return Long.MAX_VALUE;
        }
        return pendingRequest.map(it -> it.atNanos() + TIMEOUT_NANOS).orElseGet(this::nextReadNanos);
    }

    /**
     * Returns when to read the record next. While the record needs no change, it is read rarely, only to report an
     * unreachable tie-breaker in advance. Otherwise it is read often.
     */
    private long nextReadNanos() {
        boolean isAsWanted = other().map(other -> soloRight.isPresent()
                        || record.filter(it -> isAbout(it, other) && it.alone().isEmpty())
                                .isPresent())
                .orElse(true);
        return lastReadNanos
                + (isRecordKnown && isAsWanted && !isRecordOutdated() ? IDLE_INTERVAL_NANOS : RETRY_INTERVAL_NANOS);
    }
}
