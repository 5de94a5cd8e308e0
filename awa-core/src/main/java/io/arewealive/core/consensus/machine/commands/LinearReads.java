package io.arewealive.core.consensus.machine.commands;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.raft.Incarnation;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.step.CapturedState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.Reading;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Serves linearizable reads, which see every write that was acknowledged before the read began.
 *
 * <p>The leader has a quorum confirm its leadership, and then returns the log index that must be applied for the read.
 * Once this node has applied that index, it reads its own copy of the state. All reads that arrive in one step share
 * one request. Without a quorum, a read fails no later than its timeout. Called from the node's loop only.
 */
public final class LinearReads implements MachinePart {

    /** The maximum number of pending reads on this node, and of requests from other nodes. */
    static final int MAX_PENDING = 50_000;

    /** Raft tokens above this value belong to reads. Lower tokens belong to other requests. */
    private static final long FIRST_TOKEN = 1L << 62;

    private static final long REPLY_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(30).toNanos();
    private static final long NO_QUORUM_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

    private record PendingRead(long token, Input question, long sinceNanos, long deadlineNanos) {}

    private record RequestedBatch(List<PendingRead> reads, long sentNanos) {}

    private record ReadyBatch(List<PendingRead> reads, long index) {}

    private record RemoteRead(NodeId from, long question) {}

    private final MachineContext context;
    private final Quorum quorum;
    private List<PendingRead> waiting = new ArrayList<>();
    private final Map<Long, RequestedBatch> asked = new LinkedHashMap<>();
    private final List<ReadyBatch> ready = new ArrayList<>();
    private final Map<Long, RemoteRead> remoteReads = new LinkedHashMap<>();
    private long lastToken;
    private int size;
    private long retryAtNanos = Long.MAX_VALUE;
    private long earliestDeadlineNanos = Long.MAX_VALUE;

    public LinearReads(MachineContext context, Quorum quorum) {
        this.context = context;
        this.quorum = quorum;
        // Use a separate token range for each incarnation, because replies to an earlier process of this node may still
        // arrive.
        this.lastToken = FIRST_TOKEN + (Incarnation.count(context.setup().incarnation()) % (1 << 20) << 40);
    }

    /** Starts a read for a caller on this node. */
    public void read(long token, Input question, long timeoutNanos) {
        if (size >= MAX_PENDING) {
            context.emit(new Effect.ReadDone(
                    token,
                    new Reading.NoLeader<>("nothing was read, because " + MAX_PENDING
                            + " reads are already pending on this node; try again")));
            return;
        }
        size++;
        long deadline = context.nanos() + timeoutNanos;
        earliestDeadlineNanos = Math.min(earliestDeadlineNanos, deadline);
        waiting.add(new PendingRead(token, question, context.nanos(), deadline));
        retryAtNanos = context.nanos();
    }

    public boolean hasPending() {
        return size > 0;
    }

    /** Handles a read index request from a node that considers this node the leader. */
    public void asked(NodeId from, long question) {
        if (!context.isLeader() || remoteReads.size() >= MAX_PENDING) {
            context.send(from, new Message.ReadIndexReply(question, OptionalLong.empty()));
            return;
        }
        long token = ++lastToken;
        remoteReads.put(token, new RemoteRead(from, question));
        context.outbox().toRaft(new RaftInput.Read(token));
    }

    /** Handles the leader's reply to a read index request. */
    public void answered(Message.ReadIndexReply answer) {
        RequestedBatch batch = asked.remove(answer.number());
        if (batch == null) {
            return; // the request has timed out, and its reads are being retried
        }
        if (answer.index().isPresent()) {
            ready.add(new ReadyBatch(batch.reads(), answer.index().getAsLong()));
        } else {
            retryLater(batch, RETRY_NANOS);
        }
    }

    /** Handles a read index that Raft has confirmed, for this node or for another node. */
    public void confirmed(RaftEffect.ReadReady confirmed) {
        RemoteRead remote = remoteReads.remove(confirmed.token());
        if (remote != null) {
            context.send(
                    remote.from(), new Message.ReadIndexReply(remote.question(), OptionalLong.of(confirmed.index())));
        }
        RequestedBatch batch = asked.remove(confirmed.token());
        if (batch != null) {
            ready.add(new ReadyBatch(batch.reads(), confirmed.index()));
        }
    }

    /**
     * Handles a read that Raft has rejected: retries it, or tells the requesting node. Returns true if the token
     * belongs to a read.
     */
    public boolean dropped(RaftEffect.Dropped dropped) {
        RemoteRead remote = remoteReads.remove(dropped.token());
        if (remote != null) {
            context.send(remote.from(), new Message.ReadIndexReply(remote.question(), OptionalLong.empty()));
        }
        RequestedBatch batch = asked.remove(dropped.token());
        if (batch != null) {
            retryLater(batch, RETRY_NANOS);
        }
        return dropped.token() > FIRST_TOKEN;
    }

    private void retryLater(RequestedBatch batch, long afterNanos) {
        waiting.addAll(batch.reads());
        retryAtNanos = Math.min(retryAtNanos, context.nanos() + afterNanos);
    }

    /** Repeats pending requests after a change of the role or the leader, because the previous leader may not reply. */
    public void leaderChanged() {
        List.copyOf(asked.values()).forEach(batch -> retryLater(batch, 0));
        asked.clear();
    }

    @Override
    public void resetForEpoch() {
        leaderChanged();
        remoteReads.clear();
        ready.forEach(batch -> waiting.addAll(batch.reads()));
        ready.clear();
    }

    /** Requests the read index for waiting reads, and fails the reads that have timed out. */
    public void tick() {
        if (size == 0 && asked.isEmpty()) {
            return;
        }
        long now = context.nanos();
        List<Long> timedOut = asked.entrySet().stream()
                .filter(each -> now - each.getValue().sentNanos() > REPLY_TIMEOUT_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        timedOut.forEach(question -> retryLater(asked.remove(question), 0));
        if (earliestDeadlineNanos - now <= 0) {
            expireAll(now);
        }
        if (!waiting.isEmpty() && retryAtNanos - now <= 0) {
            retryAtNanos = Long.MAX_VALUE;
            ask(now);
        }
    }

    private void ask(long now) {
        Optional<NodeId> leader = context.leader();
        if (context.isLeader()) {
            long token = ++lastToken;
            context.outbox().toRaft(new RaftInput.Read(token));
            asked.put(token, new RequestedBatch(waiting, now));
            waiting = new ArrayList<>();
        } else if (leader.isPresent() && !leader.get().equals(context.self())) {
            long question = ++lastToken;
            context.send(leader.get(), new Message.ReadIndexRequest(question));
            asked.put(question, new RequestedBatch(waiting, now));
            waiting = new ArrayList<>();
        } else {
            if (!quorum.isReachable()) {
                expire(waiting, now - NO_QUORUM_TIMEOUT_NANOS, true);
            }
            retryAtNanos = now + RETRY_NANOS;
        }
    }

    private void expireAll(long now) {
        earliestDeadlineNanos = Long.MAX_VALUE;
        expire(waiting, now, false);
        asked.values().forEach(batch -> expire(batch.reads(), now, false));
        ready.forEach(batch -> expire(batch.reads(), now, false));
    }

    private void expire(List<PendingRead> reads, long before, boolean hopeless) {
        for (Iterator<PendingRead> each = reads.iterator(); each.hasNext(); ) {
            PendingRead read = each.next();
            if ((hopeless ? read.sinceNanos() : read.deadlineNanos()) - before <= 0) {
                each.remove();
                size--;
                context.emit(new Effect.ReadDone(read.token(), failure()));
            } else {
                earliestDeadlineNanos = Math.min(earliestDeadlineNanos, read.deadlineNanos());
            }
        }
    }

    private Reading<?> failure() {
        return quorum.isReachable()
                ? new Reading.NoLeader<>(quorum.localFault()
                        .map(fault -> "nothing was read, because " + fault)
                        .orElse("no leader answered in time; try again in a moment, or read the local copy"))
                : new Reading.NoQuorum<>(quorum.explainRead());
    }

    /** Completes the reads for which this node has applied enough of the log. */
    public void finish() {
        for (Iterator<ReadyBatch> each = ready.iterator(); each.hasNext(); ) {
            ReadyBatch batch = each.next();
            if (batch.index() <= context.raft().applied()) {
                each.remove();
                size -= batch.reads().size();
                batch.reads().forEach(this::answer);
            }
        }
    }

    private void answer(PendingRead read) {
        KvState kv = context.state().kv();
        long revision = kv.totals().revision();
        Optional<Duration> age = Optional.of(Duration.ZERO);
        if (read.question() instanceof Input.ReadKey key) {
            context.emit(new Effect.ReadDone(
                    read.token(), new Reading.Found<>(kv.find(key.key()), revision, Consistency.LINEAR, age)));
        } else if (read.question() instanceof Input.ReadDirectory wanted) {
            context.emit(new Effect.ReadDone(
                    read.token(),
                    new Reading.Found<>(
                            kv.list(wanted.directory(), wanted.after(), wanted.limit()),
                            revision,
                            Consistency.LINEAR,
                            age)));
        } else if (read.question() instanceof Input.Capture) {
            context.emit(new Effect.ReadDone(
                    read.token(), new Reading.Found<>(captured(), revision, Consistency.LINEAR, age)));
        } else {
            throw new AssertionError("unhandled " + read.question());
        }
    }

    private CapturedState captured() {
        return new CapturedState(
                context.state().clusterId(),
                context.raft().applied(),
                context.raft().term(),
                context.wallMillis(),
                context.state().table().version(),
                context.state().kv().totals().revision(),
                context.state().capture());
    }

    /** Returns when {@link #tick} has work to do next. */
    @Override
    public long deadlineNanos() {
        if (size == 0) {
            return Long.MAX_VALUE;
        }
        long due = Math.min(earliestDeadlineNanos, waiting.isEmpty() ? Long.MAX_VALUE : retryAtNanos);
        return asked.isEmpty()
                ? due
                : Math.min(due, asked.values().iterator().next().sentNanos() + REPLY_TIMEOUT_NANOS + 1);
    }
}
