package io.arewealive.core.consensus.machine.leases;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.RaftPermission;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renews the leases of leaderships without log entries, so that an idle cluster does not write to its disks.
 *
 * <p>For a keep-alive, the Raft leader restarts the timers of the leases. It confirms the keep-alive once a quorum has
 * answered its next heartbeat. Each confirmed keep-alive is thus followed by a heartbeat that the voters have received.
 * A later leader can therefore bound the time of the last keep-alive by asking the voters when they last heard from a
 * leader ({@link LeaderSilences}).
 *
 * <p>Whenever a keep-alive is not possible, is refused or remains unanswered, the renewal is written to the log
 * instead. Called from the node's loop only.
 */
public final class LeaseKeepAlives implements MachinePart {

    /**
     * How long keep-alives may renew a lease after its last renewal in the log. A new leader extends no lease by more
     * than this.
     */
    static final long MAX_UNLOGGED_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * The minimum timeout, in heartbeat intervals, of a renewal that may use a keep-alive. A keep-alive waits for the
     * next heartbeat, so a renewal with a shorter timeout is written to the log instead.
     */
    private static final int MIN_TIMEOUT_HEARTBEATS = 8;

    private static final int REPLY_TIMEOUT_HEARTBEATS = 2;
    private static final int MAX_PENDING = 10_000;
    /** Raft tokens above this value belong to keep-alives, up to the higher range that {@code LinearReads} uses. */
    private static final long FIRST_TOKEN = 1L << 61;

    private record Renewal(Input.Submit request, long sinceNanos) {}

    private record Requester(NodeId node, long number) {}

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final LeaseExpiry expiry;

    /** This node's keep-alives that are waiting for a reply, by number, oldest first. */
    private final Map<Long, Renewal> pending = new LinkedHashMap<>();
    /** The submission times of this node's renewals that were sent to the log and are not applied yet. */
    private final Map<CommandId, Long> submittedNanos = new BoundedMap<>(MAX_PENDING);
    /** When this node submitted the latest applied renewal of each lease. */
    private final Map<Long, Long> loggedNanos = new BoundedMap<>(KvState.MAX_LEASES);
    /** On the leader, the keep-alives that wait for a quorum, by their tokens. */
    private final Map<Long, Requester> unconfirmed = new HashMap<>();

    /**
     * When this node last applied an entry that changed anything other than leases, or last saw a keep-alive fail. For
     * a short time afterward, renewals go straight to the log, because a keep-alive would probably fail and only delay
     * the renewal.
     */
    private long busyNanos;

    private long lastNumber;
    private long lastToken = FIRST_TOKEN;

    public LeaseKeepAlives(MachineContext context, CommandSubmissions submissions, LeaseExpiry expiry) {
        this.context = context;
        this.submissions = submissions;
        this.expiry = expiry;
        this.busyNanos = context.nanos();
        // Use a separate number range for each incarnation, because replies to an earlier process of this node may
        // still arrive.
        this.lastNumber = context.setup().incarnation() << Integer.SIZE;
    }

    /** Returns true if a command is a lease renewal from AWA's own leader election on this node. */
    public boolean handles(Input.Submit request) {
        return request.command().isOwnRenewal(request.author());
    }

    /** Renews leases for a caller on this node, with or without the log. */
    public void renew(Input.Submit request) {
        var renewal = new Renewal(request, context.nanos());
        Optional<NodeId> leader = context.leader();
        if (leader.isEmpty() || !mayBypassLog(request)) {
            writeToLog(renewal);
            return;
        }
        var keepAlive =
                new LeaseMessage.KeepAlive(++lastNumber, request.command().renewedLeases());
        pending.put(keepAlive.number(), renewal);
        send(leader.get(), keepAlive);
    }

    private boolean mayBypassLog(Input.Submit request) {
        return context.isSynced()
                && context.discovery().permission() == RaftPermission.ALL
                && pending.size() < MAX_PENDING
                && context.nanos() - busyNanos >= request.timeoutNanos()
                && request.timeoutNanos() >= MIN_TIMEOUT_HEARTBEATS * heartbeatNanos()
                && request.command().renewedLeases().stream().allMatch(this::wasLoggedRecently);
    }

    private boolean wasLoggedRecently(Long lease) {
        Long logged = loggedNanos.get(lease);
        return logged != null && context.nanos() - logged < MAX_UNLOGGED_NANOS;
    }

    private void writeToLog(Renewal renewal) {
        Input.Submit request = renewal.request();
        long left = request.timeoutNanos() - (context.nanos() - renewal.sinceNanos());
        submittedNanos.putIfAbsent(request.commandId(), context.nanos());
        submissions.submit(new Input.Submit(
                request.token(), request.commandId(), request.author(), request.command(), Math.max(0, left)));
    }

    /**
     * Handles a log entry that this node has applied, and records which leadership leases this node has renewed with
     * it.
     */
    public void applied(Applied applied) {
        if (!applied.affectsOnlyLeases()) {
            busyNanos = context.nanos();
        }
        applied.outcome()
                .map(outcome -> submittedNanos.remove(outcome.commandId()))
                .ifPresent(nanos -> applied.leases().stream()
                        .filter(context.state().kv()::holdsLeadership)
                        .forEach(lease -> loggedNanos.put(lease, nanos)));
    }

    /** Handles a lease message from another node, or from this node itself if it is the leader. */
    public void received(NodeId from, LeaseMessage message) {
        if (message instanceof LeaseMessage.KeepAlive keepAlive) {
            requested(new Requester(from, keepAlive.number()), keepAlive.leases());
        } else if (message instanceof LeaseMessage.KeepAliveReply reply) {
            answered(reply);
        } else if (message instanceof LeaseMessage.LeaderSilence silence) {
            expiry.silenceReported(from, silence);
        } else {
            throw new AssertionError("unhandled " + message);
        }
    }

    /**
     * Handles a keep-alive request on the leader. The request is refused while the log has unapplied entries, because
     * one of those entries may remove a lease. A keep-alive would also save little then, since the log is being written
     * anyway.
     */
    private void requested(Requester requester, List<Long> leases) {
        boolean isLogIdle = context.raft().applied() == context.raft().lastIndex();
        boolean areLeaderships = leases.stream().allMatch(context.state().kv()::holdsLeadership);
        if (context.isLeader() && isLogIdle && areLeaderships && expiry.restart(leases)) {
            unconfirmed.put(++lastToken, requester);
            context.outbox().toRaft(new RaftInput.Read(lastToken, false));
        } else {
            reply(requester, false);
        }
    }

    /**
     * Replies to a keep-alive after Raft has confirmed or rejected its read. Returns true if the token belongs to a
     * keep-alive.
     */
    public boolean readEnded(long token, boolean isConfirmed) {
        Requester requester = unconfirmed.remove(token);
        if (requester != null) {
            reply(requester, isConfirmed && !bypassesSuccessor());
        }
        return requester != null;
    }

    /**
     * Returns true if a voter that did not confirm the keep-alive could become the next leader. The keep-alive must
     * then be refused. That voter would time the leases from its own last contact with a leader, which may be before
     * the keep-alive, and so could expire them too early.
     */
    private boolean bypassesSuccessor() {
        return context.raft().isAlone()
                || (context.raft().database().isNeeded()
                        && !context.raft().membership().isOpen());
    }

    private void reply(Requester requester, boolean isConfirmed) {
        send(requester.node(), new LeaseMessage.KeepAliveReply(requester.number(), isConfirmed));
    }

    private void send(NodeId to, LeaseMessage message) {
        if (to.equals(context.self())) {
            received(to, message);
        } else {
            context.send(to, message);
        }
    }

    private void answered(LeaseMessage.KeepAliveReply reply) {
        Renewal renewal = pending.remove(reply.number());
        if (renewal != null && reply.confirmed()) {
            var done = new CommandResult(
                    CommandResult.Code.DONE, context.state().kv().totals().revision(), 0, "");
            context.emit(new Effect.CommandDone(
                    renewal.request().token(), done.outcome(renewal.request().commandId(), false)));
        } else if (renewal != null) {
            failed(renewal);
        }
    }

    private void failed(Renewal renewal) {
        busyNanos = context.nanos();
        writeToLog(renewal);
    }

    /**
     * Writes the pending renewals to the log after a change of the role or the leader, because the previous leader may
     * not reply.
     */
    public void leaderChanged() {
        pending.values().forEach(this::failed);
        pending.clear();
    }

    @Override
    public void resetForEpoch() {
        submittedNanos.clear();
        loggedNanos.clear();
        unconfirmed.clear();
        leaderChanged();
    }

    /** Writes a renewal to the log if its keep-alive has not been answered in time. */
    public void tick() {
        while (!pending.isEmpty() && deadlineNanos() - context.nanos() <= 0) {
            failed(pending.remove(pending.keySet().iterator().next()));
        }
    }

    @Override
    public long deadlineNanos() {
        return pending.isEmpty()
                ? Long.MAX_VALUE
                : pending.values().iterator().next().sinceNanos() + REPLY_TIMEOUT_HEARTBEATS * heartbeatNanos();
    }

    private long heartbeatNanos() {
        return context.tuning().raft().heartbeat().toNanos();
    }
}
