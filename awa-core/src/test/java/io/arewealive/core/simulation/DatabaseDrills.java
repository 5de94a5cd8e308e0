package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Checks what the database in the quorum promises for single events, on a cluster that has recovered from its faults. */
final class DatabaseDrills {
    private static final Duration SOON = Duration.ofSeconds(5);

    private final Simulation simulation;
    private final LocalCluster cluster;
    private final SimDatabase database;

    DatabaseDrills(Simulation simulation) {
        this.simulation = simulation;
        this.cluster = simulation.cluster;
        this.database = cluster.database.orElseThrow();
    }

    void run() {
        cluster.run(SOON);
        Plan.<Runnable>any(
                        simulation.random,
                        this::restore,
                        this::loseNodeAndDatabase,
                        this::cutOffLeader,
                        this::cutOffVoters,
                        this::separateAll,
                        this::startCopy)
                .run();
        replaceAll();
    }

    private void begin(String drill) {
        simulation.trace.print("FAULT", drill);
        simulation.trace.reached(drill, true);
    }

    private void restore() {
        begin("restore under a working cluster");
        database.restoreBackup();
        cluster.run(SOON.multipliedBy(2));
    }

    private void loseNodeAndDatabase() {
        if (database.quorum == QuorumSetting.MIXED
                && !database.recover
                && simulation.running().size() > 2) {
            begin("loss of a node and then of the database");
            simulation.faults.retire(List.of(simulation.any(simulation.running())), false);
            cluster.run(SOON);
            List<SimHost> running = simulation.running();
            assertTrue(
                    running.stream()
                            .flatMap(host -> host.raft().membership().allVoters())
                            .allMatch(voter -> cluster.hosts.get(voter).isUp()),
                    "a lost voter would stop the work after the loss of the database");
            database.isUnavailable = true;
            cluster.run(SOON.multipliedBy(2));
            database.isUnavailable = false;
            simulation.progress.requireWork("the loss of the database");
            cluster.run(SOON.multipliedBy(2));
        }
    }

    private void cutOffLeader() {
        cutOff("leader without the database", host -> host.raft().role() == RaftRole.LEADER);
    }

    private void cutOffVoters() {
        cutOff("voters without the database", host -> host.raft().membership().isVoter(host.id));
    }

    /** The other nodes must continue without an operator. */
    private void cutOff(String drill, Predicate<SimHost> isCutOff) {
        List<SimHost> others =
                simulation.running().stream().filter(isCutOff.negate()).toList();
        if (others.isEmpty()) {
            return;
        }
        begin(drill);
        simulation.running().stream().filter(isCutOff).forEach(host -> database.cutOff.add(host.id));
        cluster.run(SOON);
        simulation.progress.requireWorkOn(others, drill);
        database.cutOff.clear();
        simulation.progress.requireWork("the return of the database");
        cluster.run(SOON.multipliedBy(2));
    }

    private void separateAll() {
        begin("instances that reach only the database");
        List<SimHost> all = simulation.running();
        cluster.network.together(() -> all.forEach(one -> all.stream()
                .filter(other -> other != one)
                .forEach(other -> cluster.network.cut(one.number(), other.number()))));
        cluster.run(SOON);
        LogHead head = database.head().orElseThrow();
        cluster.run(SOON);
        assertEquals(head.term(), database.head().orElseThrow().term(), "the leader keeps changing");
        write(cluster.hosts.get(head.owner().orElseThrow()), "alone");
        cluster.network.heal();
        simulation.progress.requireWork("the partition");
        cluster.run(SOON);
    }

    private void startCopy() {
        begin("instance with a copy of the database");
        SimHost original = simulation.running().get(0);
        Supplier<List<?>> state = () -> List.of(
                original.epoch,
                original.raft().term(),
                original.snapshot().table().find("n" + cluster.hosts.size()));
        SimHost copy = database.startOnCopy(cluster.hosts.size() + 1);
        List<?> before = state.get();
        cluster.run(SOON.multipliedBy(2));
        assertEquals(before, state.get(), "a copy disturbs the original");
        cluster.kill(copy.number());
    }

    private void replaceAll() {
        begin("all instances replaced");
        List<SimHost> previous = simulation.running();
        boolean isEphemeral = simulation.plan.lifetime() == Lifetime.EPHEMERAL;
        boolean isClean = simulation.random.nextBoolean() || !isEphemeral;
        write(previous.get(0), "first");
        write(previous.get(0), "last");
        long token = lastToken(previous.get(0));
        simulation.faults.retire(previous, isClean);
        if (isEphemeral
                && !simulation.plan.work().contains(Plan.Work.PACKAGES)
                && previous.get(0).epoch.equals(Epoch.FIRST)
                && simulation.random.nextInt(4) == 0) {
            begin("restore without any instance");
            database.restoreBackup();
            database.hasLostCommits = true;
        }
        IntStream.range(0, simulation.random.nextInt(1, 4))
                .forEach(each -> simulation.add(previous.stream().skip(each).findFirst()));
        simulation.progress.requireWork("the replacement of all instances");

        SimHost successor = simulation.running().get(0);
        assertTrue(lastToken(successor) >= token, "the tokens go back");
        if (!database.hasLostCommits) {
            assertTrue(successor.snapshot().keys().view().find("last").isPresent(), "the last write is lost");
            assertTrue(
                    (!isClean && previous.size() > 1) || successor.epoch.equals(previous.get(0).epoch),
                    "a needless new epoch");
        }
    }

    private static long lastToken(SimHost host) {
        return host.snapshot().keys().view().totals().lastLease();
    }

    private void write(SimHost host, String key) {
        var isWritten = new AtomicBoolean();
        var write = new Command.Write(new KvWrite.Set(key, KvValue.of("value"), 0));
        simulation.process(host).context.store().submit(write, SOON, outcome -> isWritten.set(outcome.isDone()));
        cluster.runUntil(SOON, "the write of " + key, isWritten::get);
    }
}
