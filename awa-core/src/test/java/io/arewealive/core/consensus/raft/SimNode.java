package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A node of a simulated cluster. Does in virtual time what a real node does around the Raft state machine. */
final class SimNode {

    /** The state of the replicated test state machine. */
    record State(long index, long chain) {
        Bytes toBytes(int padding) {
            return new WireWriter().i64(index).i64(chain).raw(new byte[padding]).toBytes();
        }

        static State of(Bytes bytes) {
            var in = new WireReader(bytes);
            return new State(in.i64(), in.i64());
        }
    }

    private record PendingCommand(long command, long token, long term) {}

    private record PendingRead(long token, long floor) {}

    private static final int MAX_STEPS_AT_ONE_TIME = 2_000;

    final int number;
    final SimStore store;
    private final SimCluster cluster;
    private final SimMirror mirror = new SimMirror();
    private final List<RaftInput> inbox = new ArrayList<>();
    private final ArrayDeque<Runnable> pendingWrites = new ArrayDeque<>();
    private final Map<Long, PendingCommand> pendingCommands = new HashMap<>();
    private final Map<Long, Long> proposed = new HashMap<>();
    private final Set<Long> accepted = new HashSet<>();
    private final Map<Long, PendingRead> pendingReads = new HashMap<>();
    private final List<PendingRead> readyReads = new ArrayList<>();
    private final long clockOffset;
    private final double clockRate;
    private Optional<RaftMachine> machine = Optional.empty();
    private Set<Integer> lostNodes = new HashSet<>();
    private List<NodeId> reachable = List.of();
    private RaftRole role = RaftRole.OBSERVER;
    private State state = new State(0, 0);
    private int incarnation;
    private boolean draining;
    private boolean diskFails;
    private boolean saving;
    private long pausedUntil;
    private long tickAt;
    private long snapshotIndex;
    private long highestApplied;
    private long steps;
    private long stepTime;
    private int stepsAtThatTime;

    SimNode(SimCluster cluster, int number, SimStore store) {
        this.cluster = cluster;
        this.number = number;
        this.store = store;
        clockOffset = cluster.random.nextLong(1L << 40);
        clockRate = 0.99 + 0.02 * cluster.random.nextDouble();
    }

    static long commandOf(Entry entry) {
        return new WireReader(entry.payload()).i64();
    }

    boolean isUp() {
        return machine.isPresent();
    }

    RaftRole role() {
        return isUp() ? role : RaftRole.HALTED;
    }

    RaftView view() {
        return machine.orElseThrow().view();
    }

    /** The number of steps so far. */
    long steps() {
        return steps;
    }

    long applied() {
        return state.index();
    }

    void start() {
        incarnation++;
        RecoveredState found = withOlderCommitIndex(store.recover());
        long end = found.entries().isEmpty()
                ? found.snapshot().index()
                : found.entries().get(found.entries().size() - 1).index();
        cluster.trace(number, "starts with " + found.hardState() + " and a log up to " + end);
        if (end < highestApplied) {
            throw new Violation(
                    "node " + number + " showed index " + highestApplied + " but its log ends at " + end + " now");
        }
        State begin = found.snapshot().index() == 0 ? new State(0, 0) : State.of(found.snapshotData());
        mirror.reset(found.snapshot().index(), begin.chain(), found.entries(), cluster.oracle, number);
        state = new State(0, 0);
        role = RaftRole.OBSERVER;
        snapshotIndex = found.snapshot().index();
        tickAt = Long.MAX_VALUE;
        pausedUntil = 0;
        diskFails = false;
        machine = Optional.of(new RaftMachine(
                SimCluster.idOf(number), cluster.behavior.timing(), found, cluster.random.split(), clock()));
        lostNodes = new HashSet<>();
        reachable = List.of();
        enqueue(new RaftInput.Tick());
    }

    void crash() {
        if (isUp()) {
            cluster.trace(number, "crashes");
            store.crash();
            stop();
        }
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, cluster.now() + nanos);
    }

    /** Lets the current or the next write fail. */
    void failDisk() {
        diskFails = true;
    }

    boolean hasBadDisk() {
        return diskFails;
    }

    void enqueue(RaftInput input) {
        if (isUp()) {
            inbox.add(input);
            wake(cluster.random.nextLong(cluster.behavior.delayNanos() / 4 + 1));
        }
    }

    void propose(long token, long command, int size) {
        if (isUp()) {
            proposed.put(token, command);
            byte[] payload = new WireWriter().i64(command).toBytes().array();
            enqueue(new RaftInput.Propose(token, Bytes.owning(Arrays.copyOf(payload, 8 + size))));
        }
    }

    void read(long token) {
        if (isUp()) {
            pendingReads.put(token, new PendingRead(token, cluster.oracle.committed()));
            enqueue(new RaftInput.Read(token));
        }
    }

    /** Runs the failure detector of this node. */
    void runFailureDetector() {
        if (!isUp()) {
            return;
        }
        var lostNow = new HashSet<Integer>();
        var reachableNow = new ArrayList<NodeId>();
        for (SimNode other : cluster.nodes) {
            if (other != this) {
                boolean gone = !other.isUp()
                        || cluster.network.isCut(number, other.number)
                        || cluster.network.isCut(other.number, number);
                if (gone) {
                    lostNow.add(other.number);
                } else {
                    reachableNow.add(SimCluster.idOf(other.number));
                }
                if (gone != lostNodes.contains(other.number)) {
                    enqueue(new RaftInput.Suspect(SimCluster.idOf(other.number), gone));
                    if (!other.isUp()) {
                        enqueue(new RaftInput.Ended(SimCluster.idOf(other.number)));
                    }
                }
            }
        }
        if (!reachableNow.equals(reachable)) {
            reachable = reachableNow;
            enqueue(new RaftInput.Reachable(reachableNow));
        }
        lostNodes = lostNow;
    }

    String describe() {
        return number + (isUp() ? " applied " + state.index() + " " + view() : " is down");
    }

    /** Replaces the commit index by a random older one, because the index on disk is only a hint. */
    private RecoveredState withOlderCommitIndex(RecoveredState found) {
        long min = found.snapshot().index();
        long hint = cluster.random.nextLong(min, Math.max(min, found.commit()) + 1);
        return new RecoveredState(found.hardState(), hint, found.snapshot(), found.snapshotData(), found.entries());
    }

    private long clock() {
        return clockOffset + (long) (cluster.now() * clockRate);
    }

    private void stop() {
        machine = Optional.empty();
        incarnation++;
        inbox.clear();
        pendingWrites.clear();
        pendingCommands.clear();
        proposed.clear();
        accepted.clear();
        pendingReads.clear();
        readyReads.clear();
        draining = false;
        saving = false;
    }

    private void wake(long delay) {
        if (!draining) {
            draining = true;
            int current = incarnation;
            cluster.after(Math.max(delay, pausedUntil - cluster.now()), () -> {
                if (current == incarnation) {
                    drain();
                }
            });
        }
    }

    private void drain() {
        draining = false;
        if (cluster.now() < pausedUntil) {
            wake(0);
            return;
        }
        countSteps();
        List<RaftInput> inputs = List.copyOf(inbox);
        inbox.clear();
        inputs.forEach(input -> cluster.trace(number, input));
        List<RaftEffect> effects = machine.orElseThrow().step(inputs, clock());
        effects.forEach(this::execute);
        answerReads();
        takeSnapshot();
        scheduleTick();
    }

    private void countSteps() {
        steps++;
        stepsAtThatTime = stepTime == cluster.now() ? stepsAtThatTime + 1 : 0;
        stepTime = cluster.now();
        if (stepsAtThatTime > MAX_STEPS_AT_ONE_TIME) {
            throw new Violation("node " + number + " spins: " + describe());
        }
    }

    private void execute(RaftEffect effect) {
        cluster.trace(number, effect);
        if (effect instanceof RaftEffect.Send send) {
            cluster.network.send(number, SimCluster.numberOf(send.to()), send.message());
            if (send.message() instanceof RaftMessage.VoteReply reply && reply.granted()) {
                cluster.nemesis.voted(this);
            }
        } else if (effect instanceof RaftEffect.Persist persist) {
            persist.truncateAfter().ifPresent(mirror::truncateAfter);
            persist.entries().forEach(entry -> mirror.append(entry, cluster.oracle, number));
            store.write(persist);
            write(() -> enqueue(new RaftInput.Persisted(persist.sequence())));
        } else if (effect instanceof RaftEffect.PersistSnapshot received) {
            if (received.dropWholeLog()) {
                mirror.reset(
                        received.meta().index(), State.of(received.data()).chain(), List.of(), cluster.oracle, number);
            }
            store.write(received);
            write(() -> enqueue(new RaftInput.Persisted(received.sequence())));
        } else if (effect instanceof RaftEffect.Apply apply) {
            long term = view().term();
            apply.entries().forEach(entry -> apply(entry, term));
        } else if (effect instanceof RaftEffect.Restore restore) {
            restore(restore);
        } else if (effect instanceof RaftEffect.SendSnapshotChunk chunk) {
            sendChunk(chunk);
        } else if (effect instanceof RaftEffect.Accepted proposal) {
            accepted.add(proposal.token());
            Long command = proposed.remove(proposal.token());
            if (command != null) {
                pendingCommands.put(proposal.index(), new PendingCommand(command, proposal.token(), proposal.term()));
            }
        } else if (effect instanceof RaftEffect.Dropped dropped) {
            proposed.remove(dropped.token());
            pendingReads.remove(dropped.token());
            if (accepted.contains(dropped.token())) {
                throw new Violation("node " + number + " accepted a command and then reported it as dropped");
            }
        } else if (effect instanceof RaftEffect.ReadReady read) {
            PendingRead pending = pendingReads.remove(read.token());
            if (pending != null) {
                if (read.index() < pending.floor()) {
                    throw new Violation("node " + number + " lets a read see index " + read.index() + " but "
                            + pending.floor() + " was applied somewhere before it began");
                }
                readyReads.add(new PendingRead(read.token(), read.index()));
            }
        } else if (effect instanceof RaftEffect.RoleChanged changed) {
            role = changed.role();
            if (role == RaftRole.LEADER) {
                cluster.oracle.becameLeader(number, changed.term(), mirror);
                cluster.nemesis.becameLeader(this);
            }
        } else if (effect instanceof RaftEffect.Halted halted) {
            if (!diskFails) {
                throw new Violation("node " + number + " halted by itself: " + halted.reason());
            }
        } else if (!(effect instanceof RaftEffect.MembershipChanged)) {
            throw new AssertionError("unhandled " + effect);
        }
    }

    private void write(Runnable done) {
        pendingWrites.add(done);
        if (pendingWrites.size() == 1) {
            syncLater();
        }
    }

    private void syncLater() {
        int current = incarnation;
        int count = pendingWrites.size();
        cluster.after(Math.max(cluster.about(cluster.behavior.syncNanos()), pausedUntil - cluster.now()), () -> {
            if (current == incarnation) {
                synced(count);
            }
        });
    }

    private void synced(int count) {
        if (diskFails) {
            pendingWrites.clear();
            store.fail();
            enqueue(new RaftInput.PersistFailed("a simulated disk error"));
            return;
        }
        store.sync(count);
        for (int i = 0; i < count; i++) {
            pendingWrites.removeFirst().run();
        }
        if (!pendingWrites.isEmpty()) {
            syncLater();
        }
    }

    private void apply(Entry entry, long term) {
        if (entry.index() != state.index() + 1) {
            throw new Violation("node " + number + " applies " + entry.index() + " on top of " + state.index());
        }
        state = new State(entry.index(), Oracle.chain(state.chain(), entry));
        highestApplied = Math.max(highestApplied, state.index());
        cluster.oracle.applied(number, entry, state.chain(), term);
        PendingCommand pending = pendingCommands.remove(entry.index());
        if (pending != null && pending.term() == entry.term()) {
            cluster.oracle.acknowledged(number, pending.command(), entry.index());
        }
    }

    private void restore(RaftEffect.Restore restore) {
        State restored = State.of(restore.data());
        if (restored.index() != restore.meta().index() || restored.index() < state.index()) {
            throw new Violation(
                    "node " + number + " goes from " + state + " to " + restored + " for " + restore.meta());
        }
        state = restored;
        highestApplied = Math.max(highestApplied, state.index());
        snapshotIndex = restored.index();
        cluster.oracle.restored(number, state.index(), state.chain());
    }

    private void sendChunk(RaftEffect.SendSnapshotChunk wanted) {
        store.read(wanted.meta(), wanted.offset(), wanted.maxBytes())
                .ifPresent(part -> cluster.network.send(
                        number,
                        SimCluster.numberOf(wanted.to()),
                        new RaftMessage.SnapshotChunk(
                                wanted.term(), wanted.meta(), wanted.offset(), part.total(), part.data())));
    }

    private void answerReads() {
        readyReads.removeIf(read -> state.index() >= read.floor());
    }

    private void takeSnapshot() {
        int every = cluster.behavior.snapshotEvery();
        if (every > 0 && !saving && !diskFails && state.index() >= snapshotIndex + every) {
            machine.orElseThrow().snapshotMeta(state.index()).ifPresent(this::takeSnapshot);
        }
    }

    private void takeSnapshot(SnapshotMeta meta) {
        saving = true;
        store.save(meta, state.toBytes(cluster.behavior.padding()));
        write(() -> {
            saving = false;
            snapshotIndex = meta.index();
            enqueue(new RaftInput.SnapshotSaved(meta));
        });
    }

    private void scheduleTick() {
        long deadline = machine.orElseThrow().deadlineNanos();
        if (deadline == Long.MAX_VALUE) {
            return;
        }
        long at = Math.max(cluster.now() + 1, (long) Math.ceil((deadline - clockOffset) / clockRate));
        if (at < tickAt) {
            tickAt = at;
            int current = incarnation;
            cluster.after(at - cluster.now(), () -> {
                if (current == incarnation && tickAt == at) {
                    tickAt = Long.MAX_VALUE;
                    if (clock() >= machine.orElseThrow().deadlineNanos()) {
                        enqueue(new RaftInput.Tick());
                    } else {
                        scheduleTick();
                    }
                }
            });
        }
    }
}
