package io.arewealive.core.consensus.machine.commands;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.machine.commands.PendingCommand.Stage;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.RecentCommands;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.Message.SubmitResult;
import io.arewealive.node.NodeId;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Submits commands to the log through the current leader and reports their outcomes to the clients.
 *
 * <ol>
 *   <li>A command is proposed locally if this node is the leader, and otherwise sent to the leader. It waits while no
 *       leader is known.
 *   <li>A command completes when it is applied on this node, so that the client can read its own write here. If the
 *       cluster has a single voter, the reply also waits until an observer has the entry on disk, provided that an
 *       observer is available.
 *   <li>A failed attempt is retried even if it may have entered a log, because the command id prevents the command from
 *       being applied twice.
 *   <li>On timeout, the outcome is "no quorum" or "no leader" if no attempt through this node can have entered a log,
 *       and otherwise "unknown".
 * </ol>
 *
 * <p>Called from the node's loop only.
 */
public final class CommandSubmissions implements MachinePart {

    /** The maximum number of pending commands on this node. */
    static final int MAX_PENDING = 50_000;

    /**
     * New commands are rejected once the pending commands reach this total size. The last accepted command may exceed
     * the limit.
     */
    static final int MAX_PENDING_BYTES = 16 << 20;

    /** The timeout for commands that this node submits on its own behalf. */
    public static final long OWN_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long UUID_VERSION_MASK = ~0xF000L;
    private static final long RETRY_NANOS = Duration.ofMillis(30).toNanos();
    private static final long REPLY_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long NO_QUORUM_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

    private final MachineContext context;
    private final Quorum quorum;
    private final RandomGenerator random;
    private final Map<CommandId, PendingCommand> pending = new LinkedHashMap<>();
    private final Map<Long, PendingCommand> byToken = new HashMap<>();
    private final TreeMap<Long, PendingCommand> byIndex = new TreeMap<>();
    private final TreeSet<PendingCommand> byDeadline = new TreeSet<>(
            Comparator.comparingLong((PendingCommand p) -> p.deadlineNanos).thenComparingLong(p -> p.number));
    private final TreeMap<Long, PendingCommand> awaitingCopy = new TreeMap<>();
    private final DurableCopies durableCopies;
    private final CommandReplies replies;
    private final Set<CommandId> unresolved = BoundedMap.set(MAX_PENDING);
    private Optional<CommandId> lastRoutineId = Optional.empty();
    private long lastNumber;
    private long lastToken;
    private int waitingCount;
    private int pendingBytes;
    private long retryAtNanos = Long.MAX_VALUE;

    public CommandSubmissions(MachineContext context, Quorum quorum, RandomGenerator random) {
        this.random = random;
        this.context = context;
        this.quorum = quorum;
        this.durableCopies = new DurableCopies(context);
        this.replies = new CommandReplies(context, durableCopies);
    }

    /** Submits a command for a caller on this node. */
    public void submit(Input.Submit request) {
        submit(
                new Envelope(request.commandId(), context.wallMillis(), request.author(), request.command()),
                new CommandClient.Local(request.token()),
                request.timeoutNanos());
    }

    /** Submits a command for a caller, a joining node or this node itself. */
    public void submit(Envelope envelope, CommandClient client, long timeoutNanos) {
        submit(envelope, client, timeoutNanos, false);
    }

    /** Submits a command that is abandoned when this node loses leadership. */
    public CommandId submitAsLeader(String author, Command command) {
        return submitAsLeader(newCommandId(), author, command);
    }

    private CommandId submitAsLeader(CommandId id, String author, Command command) {
        var envelope = new Envelope(id, context.wallMillis(), author, command);
        submit(envelope, new CommandClient.Own(), OWN_TIMEOUT_NANOS, true);
        return id;
    }

    /**
     * Like {@link #submitAsLeader(String, Command)}, for a command that is submitted periodically. Such commands get
     * consecutive ids, because random ids cannot be compressed.
     */
    public CommandId submitRoutineAsLeader(String author, Command command) {
        UUID last = lastRoutineId.orElseGet(this::newCommandId).value();
        lastRoutineId =
                Optional.of(new CommandId(new UUID(last.getMostSignificantBits(), last.getLeastSignificantBits() + 1)));
        return submitAsLeader(lastRoutineId.get(), author, command);
    }

    /**
     * Creates an id for a command that this node submits on its own behalf. The id contains no log index, because no
     * other node retries the command.
     */
    public CommandId newCommandId() {
        return new CommandId(new UUID(random.nextLong() & UUID_VERSION_MASK, random.nextLong()));
    }

    /** Returns the outcome of a command as far as this node knows it. */
    public Outcome outcomeOf(CommandId id) {
        return replies.outcomeOf(id);
    }

    public boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Returns true if a command has been proposed to Raft, and Raft has neither accepted nor rejected it yet. */
    public boolean isProposing() {
        return !byToken.isEmpty();
    }

    public boolean isPending(CommandId id) {
        return pending.containsKey(id);
    }

    private Optional<String> objectionTo(Envelope envelope, CommandClient client) {
        return context.versions()
                .incompatibility(envelope.command().protocol())
                .or(() -> client instanceof CommandClient.Remote ? Optional.empty() : formatError(envelope))
                .or(() -> objectionTo(envelope.command()));
    }

    /**
     * Returns an error if the encoded command cannot be decoded again. Such a command must not enter the log, because
     * no node could apply it.
     */
    private static Optional<String> formatError(Envelope envelope) {
        try {
            Envelope.decode(envelope.encode());
            return Optional.empty();
        } catch (WireException e) {
            return Optional.of("the command exceeds a limit: " + e.getMessage());
        }
    }

    private Optional<String> objectionTo(Command command) {
        if (command instanceof Command.Edit edit) {
            return context.state().table().objectionTo(edit.edit());
        }
        return command instanceof Command.Assign assign
                ? new CapacityCheck(context).objection(assign)
                : Optional.empty();
    }

    private void submit(Envelope envelope, CommandClient client, long timeoutNanos, boolean leaderOnly) {
        if (replies.replyIfRecorded(envelope.id(), client)) {
            return;
        }
        PendingCommand existing = pending.get(envelope.id());
        if (existing != null) {
            existing.clients.add(client);
            return;
        }
        Optional<String> objection = objectionTo(envelope, client);
        if (objection.isPresent()) {
            replies.reply(
                    client,
                    new Outcome.Refused(envelope.id(), Refusal.INVALID, objection.get()),
                    context.raft().applied());
            return;
        }
        if (isOverloaded(envelope)) {
            rejectOverload(envelope.id(), client);
            return;
        }
        var created = new PendingCommand(
                envelope.since(context.raft().commit()),
                leaderOnly,
                context.nanos(),
                context.nanos() + timeoutNanos,
                ++lastNumber);
        created.outcomeUncertain = unresolved.contains(created.id());
        created.clients.add(client);
        pending.put(created.id(), created);
        pendingBytes += created.envelope.weight();
        byDeadline.add(created);
        waitingCount++;
        route(created);
    }

    /** Returns true if no further command is accepted. Renewals have a reserve, so that a backlog stops no work. */
    private boolean isOverloaded(Envelope envelope) {
        int factor = isOwnRenewal(envelope) ? 2 : 1;
        return pending.size() >= factor * MAX_PENDING || pendingBytes >= factor * MAX_PENDING_BYTES;
    }

    private static boolean isOwnRenewal(Envelope envelope) {
        return envelope.command().isOwnRenewal(envelope.author());
    }

    /**
     * Reports AWA's own lease renewals in a range of this leader's log as done, although they are not committed yet.
     *
     * @param after the index before the range
     * @param last the last index of the range
     * @param renew renews the given leases on this leader, and returns false if it cannot
     */
    public void confirmRenewals(long after, long last, Predicate<List<Long>> renew) {
        var done = new CommandResult(
                CommandResult.Code.DONE, context.state().kv().totals().revision(), 0, "");
        for (PendingCommand p :
                List.copyOf(byIndex.subMap(after, false, last, true).values())) {
            // A command has no effect if it is so old that the outcome of an earlier attempt may have been forgotten.
            boolean takesEffect = p.index - p.envelope.since() < RecentCommands.MAX_OUTCOMES;
            if (isOwnRenewal(p.envelope)
                    && takesEffect
                    && renew.test(p.envelope.command().renewedLeases())) {
                finish(p, done.outcome(p.id(), false), context.raft().applied());
            }
        }
    }

    private void rejectOverload(CommandId id, CommandClient client) {
        if (client instanceof CommandClient.Remote remote) {
            context.send(remote.from(), new Message.SubmitReply(id, new SubmitResult.NotAppended()));
        } else {
            replies.reply(
                    client,
                    new Outcome.NoLeader(
                            id,
                            "nothing was written, because " + pending.size() + " commands with " + (pendingBytes >> 10)
                                    + " KiB are already pending on this node; try again"),
                    0);
        }
    }

    /** Handles a command that another node sent because it considers this node the leader. */
    public void received(NodeId from, Bytes command) {
        Envelope envelope;
        try {
            envelope = Envelope.decode(command);
        } catch (WireException e) {
            context.emit(new Effect.LogLine(
                    Severity.WARNING,
                    "node=" + context.nameOf(from) + " sent a command that cannot be read: " + e.getMessage()));
            return;
        }
        var client = new CommandClient.Remote(from);
        if (context.isLeader()) {
            submit(envelope, client, REPLY_TIMEOUT_NANOS * 60, true);
        } else if (!replies.replyIfRecorded(envelope.id(), client)) {
            context.send(from, new Message.SubmitReply(envelope.id(), new SubmitResult.NotAppended()));
        }
    }

    private void route(PendingCommand p) {
        if (context.isLeader()) {
            setStage(p, Stage.PROPOSED);
            p.token = ++lastToken;
            byToken.put(p.token, p);
            context.outbox()
                    .toRaft(new RaftInput.Propose(
                            p.token, p.envelope.at(context.wallMillis()).encode(), isOwnRenewal(p.envelope)));
            return;
        }
        if (p.leaderOnly) {
            abandon(p);
            return;
        }
        Optional<NodeId> leader = context.leader().filter(id -> !id.equals(context.self()));
        if (leader.isPresent()) {
            if (p.stage == Stage.SENT) {
                p.outcomeUncertain = true;
            }
            setStage(p, Stage.SENT);
            p.sentNanos = context.nanos();
            context.send(leader.get(), new Message.Submit(p.envelope.encode()));
        } else {
            retryAtNanos = Math.min(retryAtNanos, context.nanos() + RETRY_NANOS);
        }
    }

    /** Records the log index at which Raft has appended a proposal of this node. */
    public void accepted(RaftEffect.Accepted accepted) {
        PendingCommand p = byToken.remove(accepted.token());
        if (p != null) {
            p.index = accepted.index();
            byIndex.put(p.index, p);
        }
    }

    /**
     * Retries or abandons a command whose proposal Raft has rejected. Returns true if the token belongs to a command.
     */
    public boolean dropped(RaftEffect.Dropped dropped) {
        PendingCommand p = byToken.remove(dropped.token());
        if (p == null) {
            return false;
        }
        if (p.leaderOnly && dropped.reason() == RaftEffect.Dropped.Reason.NOT_LEADER) {
            abandon(p);
            return true;
        }
        setStage(p, Stage.WAITING);
        retryAtNanos = Math.min(retryAtNanos, context.nanos() + RETRY_NANOS);
        return true;
    }

    /** Handles the leader's reply to a forwarded command. */
    public void answered(NodeId from, Message.SubmitReply answer) {
        PendingCommand p = pending.get(answer.commandId());
        if (p == null || p.stage != Stage.SENT) {
            return;
        }
        if (answer.result() instanceof SubmitResult.Done done) {
            p.leaderReply = Optional.of(done);
            setStage(p, Stage.APPLYING);
            if (context.raft().applied() >= done.index()) {
                finish(p, done.outcome(), done.index());
            }
            return;
        }
        p.outcomeUncertain |= answer.result() instanceof SubmitResult.LeadershipLost;
        setStage(p, Stage.WAITING);
        retryAtNanos = Math.min(retryAtNanos, context.nanos() + RETRY_NANOS);
    }

    /**
     * Handles a log entry that this node has applied: completes its command, and retries proposals that were
     * overwritten in the log.
     */
    public void applied(Applied applied) {
        applied.outcome().ifPresent(outcome -> {
            PendingCommand p = pending.get(outcome.commandId());
            if (p != null) {
                applyOrAwaitCopy(p, outcome, applied.index());
            }
        });
        Map.Entry<Long, PendingCommand> first = byIndex.firstEntry();
        while (first != null && first.getKey() <= applied.index()) {
            byIndex.remove(first.getKey());
            overwritten(first.getValue(), first.getKey());
            first = byIndex.firstEntry();
        }
    }

    /**
     * Completes a command that was applied on this node. If the command's entry still needs a copy on a second disk,
     * delays the reply until that copy exists.
     */
    private void applyOrAwaitCopy(PendingCommand p, Outcome outcome, long index) {
        if (p.leaderReply.filter(done -> awaitingCopy.get(done.index()) == p).isPresent()) {
            // The command was sent twice, so ignore this duplicate entry. The client gets its reply when a second node
            // has stored the command's first entry on disk.
            return;
        }
        if (outcome.isDone() && durableCopies.isAwaited(index) && hasClient(p)) {
            setStage(p, Stage.APPLYING);
            byIndex.remove(p.index, p);
            p.leaderReply = Optional.of(new SubmitResult.Done(outcome, index));
            p.copyDeadlineNanos = context.nanos() + DurableCopies.TIMEOUT_NANOS;
            awaitingCopy.put(index, p);
        } else {
            finish(p, outcome, index);
        }
    }

    private static boolean hasClient(PendingCommand p) {
        return p.clients.stream().anyMatch(client -> !(client instanceof CommandClient.Own));
    }

    private void releaseHeld() {
        for (Map.Entry<Long, PendingCommand> each : List.copyOf(awaitingCopy.entrySet())) {
            boolean late = each.getValue().copyDeadlineNanos - context.nanos() <= 0;
            if (late) {
                durableCopies.timedOut(each.getKey());
            }
            if (!late && durableCopies.isAwaited(each.getKey())) {
                return; // Stop here, because later entries cannot have more copies than this entry.
            }
            SubmitResult.Done done = each.getValue().leaderReply.orElseThrow();
            finish(each.getValue(), done.outcome(), done.index());
        }
    }

    private void overwritten(PendingCommand p, long index) {
        if (pending.get(p.id()) == p && p.index == index) {
            p.index = 0;
            setStage(p, Stage.WAITING);
            retryAtNanos = Math.min(retryAtNanos, context.nanos() + RETRY_NANOS);
        }
    }

    /**
     * Completes the pending commands whose outcome is recorded in the snapshot that has just replaced the replicated
     * state.
     */
    public void restored() {
        for (PendingCommand p : List.copyOf(pending.values())) {
            context.state()
                    .findOutcome(p.id())
                    .ifPresent(r -> finish(p, r.result().outcome(p.id(), false), r.index()));
        }
    }

    /** Completes all pending commands with an unknown outcome, because a new epoch has begun. */
    @Override
    public void resetForEpoch() {
        for (PendingCommand p : List.copyOf(pending.values())) {
            finish(
                    p,
                    new Outcome.Unknown(
                            p.id(),
                            "a new epoch of the cluster has begun; query the outcome there by its id " + p.id()
                                    + ", and repeat the command if it was not applied"),
                    0);
        }
    }

    /**
     * Routes pending commands again after a change of the leader or of this node's role, and abandons commands that
     * require this node to be the leader.
     */
    public void leaderChanged() {
        for (PendingCommand p : List.copyOf(pending.values())) {
            if (p.leaderOnly && !context.isLeader()) {
                abandon(p);
            } else if (p.stage == Stage.WAITING) {
                route(p);
            } else if (p.stage == Stage.SENT) {
                p.outcomeUncertain = true;
                setStage(p, Stage.WAITING);
                route(p);
            }
        }
    }

    public void tick() {
        assert pending.size() == byDeadline.size() : "a command without a deadline";
        assert !pending.isEmpty() || pendingBytes == 0 : "bytes without a command";
        long now = context.nanos();
        releaseHeld();
        if (retryAtNanos - now <= 0) {
            retryAtNanos = Long.MAX_VALUE;
            retry(now);
        }
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineNanos - now <= 0) {
            expire(byDeadline.first());
        }
    }

    private void retry(long now) {
        boolean hopeless = context.leader().isEmpty() && !quorum.isReachable() && !context.willBootstrap();
        for (PendingCommand p : List.copyOf(pending.values())) {
            if (p.stage == Stage.WAITING
                    && hopeless
                    && !p.mayBeInLog()
                    && now - p.sinceNanos > NO_QUORUM_TIMEOUT_NANOS) {
                finish(p, new Outcome.NoQuorum(p.id(), quorum.explain()), 0);
            } else if (p.stage == Stage.WAITING || (p.stage == Stage.SENT && now - p.sentNanos > REPLY_TIMEOUT_NANOS)) {
                route(p);
            }
        }
        if (waitingCount > 0 || !pending.isEmpty()) {
            retryAtNanos = Math.min(retryAtNanos, now + RETRY_NANOS);
        }
    }

    private void expire(PendingCommand p) {
        if (p.leaderReply.isPresent()) {
            finish(p, p.leaderReply.get().outcome(), p.leaderReply.get().index());
        } else if (p.mayBeInLog()) {
            finish(
                    p,
                    new Outcome.Unknown(
                            p.id(),
                            "the command may have entered a log, but no quorum confirmed it in time; query the outcome later by its id "
                                    + p.id()),
                    0);
        } else if (quorum.isReachable()) {
            String why = quorum.localFault()
                    .map(fault -> "nothing was written, because " + fault)
                    .orElse("no leader is known yet; nothing was written, try again in a moment");
            finish(p, new Outcome.NoLeader(p.id(), why), 0);
        } else {
            finish(p, new Outcome.NoQuorum(p.id(), quorum.explain()), 0);
        }
    }

    /** Returns when {@link #tick} has work to do next. */
    @Override
    public long deadlineNanos() {
        long due = byDeadline.isEmpty() ? Long.MAX_VALUE : Math.min(byDeadline.first().deadlineNanos, retryAtNanos);
        return awaitingCopy.isEmpty()
                ? due
                : Math.min(due, awaitingCopy.firstEntry().getValue().copyDeadlineNanos);
    }

    private void abandon(PendingCommand p) {
        forget(p);
        for (CommandClient client : p.clients) {
            if (client instanceof CommandClient.Remote remote) {
                SubmitResult taken =
                        p.mayBeInLog() ? new SubmitResult.LeadershipLost() : new SubmitResult.NotAppended();
                context.send(remote.from(), new Message.SubmitReply(p.id(), taken));
            }
        }
    }

    private void finish(PendingCommand p, Outcome outcome, long index) {
        forget(p);
        trackUnresolved(p.id(), outcome instanceof Outcome.Unknown unknown && !unknown.forgotten());
        p.clients.forEach(client -> replies.reply(client, outcome, index));
    }

    /**
     * Records whether the outcome of a command is unknown. Such a command may still be applied. If a client submits it
     * again and that attempt fails, the reply must therefore not claim that nothing was written.
     */
    private void trackUnresolved(CommandId id, boolean isUnresolved) {
        if (isUnresolved) {
            unresolved.add(id);
        } else {
            unresolved.remove(id);
        }
    }

    private void forget(PendingCommand p) {
        setStage(p, Stage.APPLYING);
        if (pending.remove(p.id(), p)) {
            pendingBytes -= p.envelope.weight();
        }
        byToken.remove(p.token);
        byIndex.remove(p.index, p);
        p.leaderReply.ifPresent(done -> awaitingCopy.remove(done.index(), p));
        byDeadline.remove(p);
    }

    private void setStage(PendingCommand p, Stage stage) {
        waitingCount += (stage == Stage.WAITING ? 1 : 0) - (p.stage == Stage.WAITING ? 1 : 0);
        p.stage = stage;
        if (stage == Stage.SENT) {
            retryAtNanos = Math.min(retryAtNanos, context.nanos() + REPLY_TIMEOUT_NANOS);
        }
    }
}
