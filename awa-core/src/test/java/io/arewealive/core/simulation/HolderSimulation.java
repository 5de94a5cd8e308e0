package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.health.ClusterHealth;
import io.arewealive.core.consensus.health.DescribedNode;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.health.RandomHealth;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lock.SimLocks;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.kv.KvChange;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Sections;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Runs leaderships, jobs and locks against the real key-value store without Raft. Here a lease ends at the first moment that it may, and bad answers
 * are frequent, so a holder that relies on too much is found within a few seeds.
 */
final class HolderSimulation extends World {
    private final long seed;
    private final Plan.Work tested;
    private final KvState store = new KvState();
    private final List<BiFunction<KvState, WriteContext, CommandResult>> log = new ArrayList<>();
    private final Map<CommandId, Outcome> outcomes = new HashMap<>();
    private final Map<Long, Long> tokens = new HashMap<>();
    private final Map<Long, Long> grantedUntil = new HashMap<>();
    private final List<Application> applications = new ArrayList<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private boolean haveFaultsEnded;

    /** Chooses the health of the processes; empty if they have no health checks. */
    private Optional<SplittableRandom> health = Optional.empty();

    /** A process with its own copy of the store, which may lag behind. */
    private final class Application extends SimProcess {
        private final KvState copy = new KvState();
        private int applied;
        private boolean isCutOff;
        private boolean isKilled;
        private NodeDescription description = NodeDescription.NONE;

        /** Whether its writes are applied, but it receives neither their outcomes nor any change. */
        private boolean isLagging;

        Application(SimHost host) {
            super(HolderSimulation.this, host);
        }

        @Override
        public boolean isRunning() {
            return !isKilled;
        }

        @Override
        void send(CommandId id, Command command, Duration timeout, Consumer<Outcome> then) {
            if (!isCutOff) {
                cluster.after(random.nextLong(20 * MILLI), () -> {
                    Outcome outcome = outcomes.computeIfAbsent(
                            id,
                            first -> append((state, write) -> StoreCommands.apply(command, state, write))
                                    .outcome(id, false));
                    catchUp();
                    then.accept(isLagging ? new Outcome.Unknown(id, "not applied here") : outcome);
                });
            }
        }

        void catchUp() {
            while (!isCutOff && !isLagging && applied < log.size()) {
                List<KvChange> changes = new ArrayList<>();
                CommandResult unused = log.get(applied++).apply(copy, writer(changes::add, lease -> {}));
                history.addAll(changes);
            }
        }

        void publish() {
            List<NodeStatus> nodes = withHealth(
                    applications.stream().map(each -> each.rowFor(this)).toList());
            var status = new ClusterStatus(
                    "test",
                    context.wall().get(),
                    host.self.name(),
                    host.id,
                    1,
                    ChangeHash.EMPTY,
                    !isCutOff,
                    !isCutOff,
                    Optional.empty(),
                    1,
                    1,
                    List.of(),
                    "loopback",
                    nodes,
                    List.of(),
                    Sections.EMPTY);
            host.published = Optional.of(new NodeSnapshot(
                    status,
                    List.of(),
                    null,
                    Map.of(),
                    !isCutOff,
                    Optional.empty(),
                    List.of(),
                    0,
                    new NodeSnapshot.Keys(copy, 0, new Freshness()),
                    null,
                    Map.of(),
                    Optional.empty(),
                    false,
                    context.nanos().getAsLong()));
            catchUp();
            this.work.snapshotChanged();
        }

        private List<NodeStatus> withHealth(List<NodeStatus> rows) {
            List<NodeInfo> infos = new ClusterHealth(IntStream.range(0, rows.size())
                            .mapToObj(i -> DescribedNode.of(rows.get(i), applications.get(i).description, true))
                            .toList())
                    .infos();
            return IntStream.range(0, rows.size())
                    .mapToObj(i -> rows.get(i).with(infos.get(i)))
                    .toList();
        }

        private NodeStatus rowFor(Application viewer) {
            boolean isOnline = viewer == this || !(isKilled || isCutOff || viewer.isCutOff || host.frozen);
            return NodeStatus.COLUMNS.with(
                    NodeStatus.unknown(
                            host.id,
                            host.self.name(),
                            host.self.host(),
                            host.self.port(),
                            Lifetime.PERMANENT,
                            Instant.EPOCH,
                            ""),
                    Map.of("status", isOnline ? "online" : "offline"));
        }
    }

    HolderSimulation(long seed, Trace.Detail detail, Plan.Work tested) {
        super(seed, detail);
        this.seed = seed;
        this.tested = tested;
    }

    /** Gives the processes health checks with random results. The last results stay when the other faults have ended. */
    HolderSimulation withHealthChecks() {
        health = Optional.of(new SplittableRandom(seed));
        return this;
    }

    private void changeHealth(SplittableRandom choice) {
        applications.stream()
                .filter(each -> choice.nextInt(3) == 0)
                .forEach(each -> each.description = RandomHealth.description(choice));
    }

    HolderSimulation run() {
        try {
            IntStream.rangeClosed(1, random.nextInt(1, 4))
                    .forEach(number ->
                            start(new SimHost(LocalCluster.id(number), LocalCluster.node(number), new MemoryDisk())));
            for (int left = 20; left > 0; left--) {
                health.ifPresent(this::changeHealth);
                applications.forEach(Application::publish);
                cluster.run(Duration.ofMillis(random.nextInt(Plan.any(random, 30, 2_000, 6_000))));
                inject(any(applications), random.nextLong(Plan.any(random, 2, 9) * SECOND));
            }
            checkRecovery();
            checkClose();
            return this;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "-Dtest.holders.seed=" + seed + " at " + cluster.nanos() / MILLI + " ms: " + e.getMessage(), e);
        } finally {
            threads.forEach(SimThread::end);
        }
    }

    private void start(SimHost host) {
        host.starts = host.starts.next(random.nextInt());
        host.driftPpm = random.nextInt(-4_000, 4_000);
        var application = new Application(host);
        applications.removeIf(previous -> previous.host == host);
        applications.add(application);
        application.after(0, application.work::start);
    }

    private void inject(Application victim, long nanos) {
        switch (random.nextInt(11)) {
            case 0 -> kill(victim, nanos);
            case 1 -> {
                victim.host.frozen = true;
                repairAfter(nanos, () -> {
                    victim.host.frozen = false;
                    applications.stream()
                            .filter(each -> each.host == victim.host)
                            .forEach(each -> each.resumedNanos = cluster.nanos());
                });
            }
            case 2 -> {
                victim.isCutOff = true;
                repairAfter(nanos, () -> victim.isCutOff = false);
            }
            case 3 -> victim.work.resign();
            case 4 -> timing = new LeaseTiming(Duration.ofSeconds(Plan.any(random, 2, 3, 6)));
            case 5 -> {
                victim.isLagging = true;
                repairAfter(nanos / 2, () -> {
                    victim.isLagging = false;
                    victim.answers = SimProcess.Answers.LOST;
                });
                repairAfter(nanos, () -> victim.answers = SimProcess.Answers.NORMAL);
            }
            default -> {
                victim.answers =
                        Plan.any(random, SimProcess.Answers.FADING, Plan.any(random, SimProcess.Answers.values()));
                repairAfter(nanos, () -> victim.answers = SimProcess.Answers.NORMAL);
            }
        }
        trace.print(
                victim.host,
                List.of(
                        victim.answers,
                        "killed " + victim.isKilled,
                        "cut off " + victim.isCutOff,
                        "paused " + victim.host.frozen,
                        timing,
                        nanos / MILLI + " ms"));
    }

    private void kill(Application victim, long nanos) {
        if (!victim.isKilled) {
            victim.isKilled = true;
            applications.forEach(other -> other.work.processEnded(
                    victim.work.exitProof, random.nextLong(Plan.any(random, 20, 8_000) * MILLI)));
            repairAfter(nanos, () -> start(victim.host));
        }
    }

    private void repairAfter(long nanos, Runnable repair) {
        repairs.add(repair);
        cluster.after(nanos, () -> {
            repair.run();
            repairs.remove(repair);
            applications.forEach(Application::publish);
        });
    }

    /** Without faults, all work is done, and none is interrupted. */
    private void checkRecovery() {
        haveFaultsEnded = true;
        cluster.runUntil(Duration.ofSeconds(10), "the repairs", repairs::isEmpty);
        health.ifPresent(this::changeHealth);
        health.ifPresent(any -> applications.forEach(Application::publish));
        cluster.run(Duration.ofSeconds(health.isPresent() ? 50 : 17));
        long since = cluster.nanos();
        applications.forEach(each -> each.work.interruptions = 0);
        cluster.run(Duration.ofSeconds(8));
        for (Application each : applications) {
            assertEquals(0, each.work.interruptions, "interruptions without a fault");
            each.work.names.forEach(
                    name -> assertTrue(work.workedNanos.getOrDefault(name, 0L) > since, "no node works on " + name));
        }
        checkAvoidance(since);
    }

    /** An avoided process does no work that a fit process can do. */
    private void checkAvoidance(long since) {
        List<NodeStatus> nodes = applications.get(0).host.snapshot().status().nodes();
        if (nodes.stream().anyMatch(node -> node.info().fitness() == Fitness.FIT)) {
            for (NodeStatus node : nodes) {
                boolean isAvoided = node.info().fitness() == Fitness.AVOIDED;
                trace.reached("process avoided", isAvoided);
                assertFalse(
                        isAvoided && work.workedNanosByNode.getOrDefault(node.id(), 0L) > since,
                        "an avoided process works");
            }
        }
    }

    private void checkClose() {
        applications.forEach(each -> each.work.close());
        cluster.runUntil(
                Duration.ofSeconds(tested == Plan.Work.LOCKS ? 8 : 2),
                "everything is released",
                () -> applications.stream().allMatch(each -> each.work.isDone())
                        && store.totals().leases() == 0);
    }

    private CommandResult append(BiFunction<KvState, WriteContext, CommandResult> entry) {
        List<Long> renewed = new ArrayList<>();
        CommandResult result = entry.apply(store, writer(this::changed, renewed::add));
        renewed.forEach(lease -> store.term(lease).ifPresent(this::startTimer));
        log.add(entry);
        applications.forEach(each -> each.after(random.nextLong(30 * MILLI), each::catchUp));
        return result;
    }

    private void changed(KvChange change) {
        trace.digest = 31 * trace.digest + cluster.nanos() + change.key().hashCode();
        trace.print(change.cause(), change.key() + " with lease " + change.lease());
        if (change.value().isPresent()) {
            tokens.put(change.lease(), SimLocks.tokenOf(change));
        } else if (change.lease() != 0) {
            grantedUntil.remove(tokens.get(change.lease()));
            work.leaseEnded(tokens.get(change.lease()), Epoch.FIRST);
        }
    }

    private void startTimer(KvState.Term term) {
        trace.reached(
                "held lease shortened",
                term.renewals() > 0 && cluster.nanos() + term.millis() * MILLI < grantedUntilNanos(term.lease()));
        grantedUntil.put(tokens.get(term.lease()), cluster.nanos() + term.millis() * MILLI);
        cluster.after(term.millis() * MILLI, () -> {
            if (store.term(term.lease()).equals(Optional.of(term))) {
                append((state, context) -> state.expire(term.lease(), term.renewals(), context));
            }
        });
    }

    private static WriteContext writer(Consumer<KvChange> changes, LongConsumer leases) {
        return new WriteContext("", 0, 1 << 20, changes, leases);
    }

    @Override
    boolean has(Plan.Work kind, SimHost host) {
        return kind == tested;
    }

    @Override
    boolean haveFaultsEnded() {
        return haveFaultsEnded;
    }

    @Override
    long grantedUntilNanos(long token) {
        return grantedUntil.getOrDefault(token, 0L);
    }
}
