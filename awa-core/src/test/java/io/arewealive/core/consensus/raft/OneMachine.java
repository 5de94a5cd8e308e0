package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** A single Raft state machine that the test steps explicitly. The test also decides when writes to its disk are complete. */
final class OneMachine {

    static final RaftTiming TIMING = SimCluster.Behavior.steady(0).timing();

    private final RaftMachine machine;
    private final List<Long> pendingWrites = new ArrayList<>();
    private long now;

    OneMachine(int self, RecoveredState recovered) {
        this(self, recovered, TIMING);
    }

    OneMachine(int self, RecoveredState recovered, RaftTiming timing) {
        this(self, recovered, timing, entry -> false);
    }

    OneMachine(int self, RecoveredState recovered, RaftTiming timing, Predicate<Entry> isRoutine) {
        machine = new RaftMachine(SimCluster.idOf(self), timing, recovered, isRoutine, new Random(1), 0);
    }

    /** The content of the disk of one of these voters, with an empty log of term 1. */
    static RecoveredState voter(int... voters) {
        return voter(new HardState(1, java.util.Optional.empty()), List.of(), voters);
    }

    static RecoveredState voter(HardState hardState, List<Entry> entries, int... voters) {
        var meta = new SnapshotMeta(1, 1, Membership.of(SimCluster.idsOf(voters)));
        return new RecoveredState(hardState, 1, meta, io.arewealive.core.base.wire.Bytes.EMPTY, entries);
    }

    static Entry command(long index, long term) {
        return new Entry(index, term, Entry.Kind.COMMAND, io.arewealive.core.base.wire.Bytes.EMPTY);
    }

    /** Processes the inputs in one step. Everything written remains pending. */
    List<RaftEffect> step(RaftInput... inputs) {
        List<RaftEffect> effects = machine.step(List.of(inputs), now);
        for (RaftEffect effect : effects) {
            if (effect instanceof RaftEffect.Persist persist) {
                pendingWrites.add(persist.sequence());
            } else if (effect instanceof RaftEffect.PersistSnapshot snapshot) {
                pendingWrites.add(snapshot.sequence());
            }
        }
        return effects;
    }

    List<RaftEffect> receive(int from, RaftMessage message) {
        return step(new RaftInput.Received(SimCluster.idOf(from), message));
    }

    /** Completes the pending writes, including those that result from them. */
    List<RaftEffect> completeWrites() {
        var all = new ArrayList<RaftEffect>();
        while (!pendingWrites.isEmpty()) {
            long last = pendingWrites.get(pendingWrites.size() - 1);
            pendingWrites.clear();
            all.addAll(step(new RaftInput.Persisted(last)));
        }
        return all;
    }

    /** Processes the inputs in one step and completes the writes. */
    List<RaftEffect> run(RaftInput... inputs) {
        var all = new ArrayList<>(step(inputs));
        all.addAll(completeWrites());
        return all;
    }

    /** Advances the time to the next deadline. */
    List<RaftEffect> timeOut() {
        now = Math.max(now, machine.deadlineNanos());
        return run(new RaftInput.Tick());
    }

    long now() {
        return now;
    }

    void advance(long nanos) {
        now += nanos;
    }

    /** Makes this node the leader with the votes of these nodes. */
    OneMachine becomeLeader(int... votes) {
        timeOut();
        for (int vote : votes) {
            RaftView view = view();
            receiveAndWrite(vote, new RaftMessage.PreVoteReply(view.term(), 1, true));
        }
        for (int vote : votes) {
            receiveAndWrite(vote, new RaftMessage.VoteReply(view().term(), true));
        }
        return this;
    }

    List<RaftEffect> receiveAndWrite(int from, RaftMessage message) {
        return run(new RaftInput.Received(SimCluster.idOf(from), message));
    }

    RaftView view() {
        return machine.view();
    }

    RaftMachine machine() {
        return machine;
    }

    static <T extends RaftMessage> List<T> sent(List<RaftEffect> effects, Class<T> type) {
        return effects.stream()
                .filter(RaftEffect.Send.class::isInstance)
                .map(effect -> ((RaftEffect.Send) effect).message())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    static <T extends RaftEffect> List<T> effects(List<RaftEffect> effects, Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    static NodeId id(int number) {
        return SimCluster.idOf(number);
    }
}
