package io.arewealive.core.consensus.machine.leases;

import static io.arewealive.core.simulation.LocalCluster.id;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** The lease parts of voter 1 with the real state. The test plays Raft and the clock. */
final class LeaseNode {
    static final long MILLI = 1_000_000;
    static final long START = 1_000_000;
    static final Duration LEASE = Duration.ofSeconds(2);

    final MachineContext context;
    final CommandSubmissions submissions;
    final LeaseExpiry expiry;
    final LeaseKeepAlives keepAlives;
    Membership voters = Membership.of(Set.of(id(1)));
    Membership deciders = voters;
    boolean needsDatabase;
    Optional<RaftView.Silence> silence = Optional.empty();
    long storedByVoters;
    long unapplied;
    long lastReplicationMillis;
    long clockOffsetMillis;
    private long index;

    LeaseNode() {
        var cluster = new LocalCluster(1);
        context = new MachineContext(
                cluster.setup(cluster.start(1, true)),
                new ClusterState(LocalCluster.CLUSTER),
                view(RaftRole.LEADER),
                new FailureDetector(LocalCluster.LIVENESS),
                new Now(START * MILLI, START));
        context.enterCluster(LocalCluster.CLUSTER);
        submissions = new CommandSubmissions(context, new Quorum(context), new Random(1));
        expiry = new LeaseExpiry(context, submissions);
        keepAlives = new LeaseKeepAlives(context, submissions, expiry);
    }

    void become(RaftRole role) {
        context.raftReplaced(view(role));
        expiry.tick();
    }

    /** Advances to this time, and returns the commands that were proposed since the last call. */
    List<Envelope> at(long millis) {
        context.clock().advanceTo(new Now((START + millis) * MILLI, START + millis + clockOffsetMillis));
        expiry.tick();
        keepAlives.tick();
        return raftInputs(RaftInput.Propose.class).stream()
                .map(proposal -> Envelope.decode(proposal.payload()))
                .toList();
    }

    <T> List<T> raftInputs(Class<T> type) {
        return context.outbox().takeRaftInputs().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Returns whether a command was answered since the last call. */
    boolean isConfirmed() {
        return context.outbox().takeEffects(Epoch.FIRST).stream().anyMatch(Effect.CommandDone.class::isInstance);
    }

    long grant(String key) {
        write(new KvWrite.All(
                List.of(new KvWrite.Grant(LEASE), new KvWrite.Set(key, KvValue.of("holder"), KvWrite.NEW_LEASE))));
        return context.state().kv().totals().lastLease();
    }

    void write(KvWrite write) {
        apply(new Envelope(CommandId.madeAt(index), START, KvKeys.ownAuthor("n1"), new Command.Write(write)));
    }

    void apply(Envelope command) {
        var applied = context.state().apply(new Entry(++index, 1, Entry.Kind.COMMAND, command.encode()), voters);
        expiry.applied(applied);
        keepAlives.applied(applied);
    }

    long endMillis(long lease) {
        return expiry.endNanos(lease).orElseThrow() / MILLI - START;
    }

    long deadlineMillis() {
        return expiry.deadlineNanos() / MILLI - START;
    }

    private RaftView view(RaftRole role) {
        return new RaftView(
                role,
                1,
                Optional.of(id(role == RaftRole.LEADER ? 1 : 2)),
                index,
                index,
                index + unapplied,
                1,
                1,
                voters,
                true,
                deciders,
                0,
                (START + lastReplicationMillis) * MILLI,
                role != RaftRole.CANDIDATE,
                Map.of(),
                Map.of(),
                new RaftView.Database(false, false, needsDatabase, storedByVoters, false, List.of(), silence));
    }
}
