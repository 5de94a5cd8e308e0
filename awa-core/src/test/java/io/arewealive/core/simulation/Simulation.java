package io.arewealive.core.simulation;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.packages.SimPackages;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.node.Node;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** One run of a whole cluster in virtual time: the work and the faults of a {@link Plan}, checked for {@link Safety} and {@link Progress}. */
final class Simulation extends World {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    final Plan plan;
    final Durability durability = new Durability(this);
    final LeaseLedger leases = new LeaseLedger(this);
    final Safety safety = new Safety(this);
    final Faults faults;
    final KeyClients clients = new KeyClients(this);
    final Progress progress = new Progress(this);
    final SimPackages packages;
    final LeaseSwitches leaseSwitches;
    /** Called with each process that starts. */
    Consumer<NodeProcess> onStart = process -> {};

    private final long seed;
    private final Map<SimHost, NodeProcess> processes = new HashMap<>();

    Simulation(long seed, Trace.Detail detail) {
        this(seed, detail, Plan.of(seed));
    }

    Simulation(long seed, Trace.Detail detail, Plan plan) {
        super(seed, detail);
        this.seed = seed;
        this.plan = plan;

        packages = new SimPackages(seed);

        faults = new Faults(this);
        leaseSwitches = new LeaseSwitches(this, seed);
        cluster.useDefaultProfile(
                random.nextInt(500, 5_000) * (plan.size() > 8 ? 8 : 1)); // snapshots need several messages
        cluster.disks = () -> new SimDisk(random.split());
        cluster.syncNanos = random.nextLong(MILLI / 5, Plan.any(random, 2, 6, 30) * MILLI);
        cluster.snapshots = NodeSetup.Snapshots.every(random.nextInt(15, 200));

        cluster.sizes = plan.sizes();
        cluster.zones = plan.zones();
        cluster.maxVoters = plan.maxVoters();
        cluster.witness = Optional.of(new SimTieBreaker(random.nextLong())).filter(any -> plan.hasTieBreaker());
        if (plan.discovery() == Plan.Discovery.LIST) {
            cluster.bootstrapMembers = List.of("n1", "n2", "n3").subList(0, Math.min(3, plan.size()));
        } else if (plan.discovery() != Plan.Discovery.FIRST) {
            var database = new SimDatabase(cluster, random.nextLong());
            database.quorum = plan.quorum();
            database.isChecked = true;
            database.recover = plan.discovery() == Plan.Discovery.RECOVERING;
        }
        cluster.afterStep = (host, effects) -> {
            trace.step(host, effects);
            if (host.databaseCopy.isEmpty()) {
                durability.step(host, effects);
                safety.step(host, effects);
                effects.forEach(process(host)::executed);
            }
        };
    }

    /** Throws an {@link AssertionError} at the first violation. */
    Simulation run() {
        return run(faults::inject, progress::check);
    }

    /** The same in half the time, without the checks of progress. */
    Simulation runFaults() {
        return run(faults::inject, () -> cluster.run(Duration.ofSeconds(3)));
    }

    /** The same with other disturbances and checks. */
    Simulation run(Runnable disturbances, Runnable afterFaults) {
        try {
            trace.print(plan, "");
            cluster.network.together(() -> IntStream.range(0, plan.size()).forEach(any -> add(Optional.empty())));
            cluster.settle(
                    Progress.LIMIT,
                    IntStream.rangeClosed(1, Plan.any(random, 1, plan.size())).toArray());
            clients.start();
            repeat(SimPackages.TICK, packages::tick);
            repeat(2 * SECOND, cluster.network::search);
            repeat(50 * MILLI, work::checkLeases);
            disturbances.run();
            afterFaults.run();
            clients.check();
            running().forEach(host -> process(host).request(Input.TakeSnapshot::new, done -> {})); // for comparison
            cluster.run(Duration.ofMillis(50));
            return this;
        } catch (RuntimeException | AssertionError e) {
            String when = "-Dtest.cluster.seed=" + seed + " at " + cluster.nanos() / MILLI + " ms: ";
            throw new AssertionError(when + e.getMessage() + "\n" + plan + "\n" + cluster.describe(), e);
        } finally {
            threads.forEach(SimThread::end);
        }
    }

    /** Starts an instance with an empty disk. It may get the name or the address of its predecessor. */
    void add(Optional<SimHost> predecessor) {
        int number = cluster.hosts.size() + 1;
        Node fresh = LocalCluster.node(number);
        Node previous = predecessor.map(each -> each.self).orElse(fresh);
        String name = Plan.any(random, fresh, previous).name();
        int port = Plan.any(random, fresh, previous).port();
        var row = new Node(fresh.id(), name, fresh.host(), port, plan.lifetime(), Votes.AUTO, false, true, false);
        var host = new SimHost(row.id(), row, cluster.disks.get());
        host.replace = true;
        host.leaseChoice = leaseSwitches.setupOf(host);
        host.driftPpm = random.nextInt(-4_000, 4_000);
        host.runsPackages = has(Plan.Work.PACKAGES, host);
        if (number == 1 && plan.discovery() == Plan.Discovery.FIRST) {
            host.first = Optional.of(new NodeSetup.FirstWait(Duration.ZERO, Duration.ZERO));
        }
        cluster.hosts.put(host.id, host);
        boot(host);
    }

    void boot(SimHost host) {
        trace.print(host, "starts as " + host.self.name());
        Faults.repairDisk(host);
        host.protocol = Plan.any(random, plan.protocol(), Protocol.VERSION);
        if (plan.changesQuorum()) {
            cluster.database.orElseThrow().quorum = Plan.any(random, plan.quorum(), QuorumSetting.INSTANCES);
        }
        cluster.boot(host);
        cluster.deliver(host, new Input.OwnAddresses(Set.of(host.toString())));
        processes.put(host, new NodeProcess(this, host));
        onStart.accept(process(host));
    }

    /** In a large cluster, only some nodes have work. */
    @Override
    boolean has(Plan.Work kind, SimHost host) {
        return plan.work().contains(kind) && host.number() % (1 + plan.size() / 5) == 0;
    }

    NodeProcess process(SimHost host) {
        return processes.get(host);
    }

    List<SimHost> running() {
        return cluster.hosts.values().stream()
                .filter(host -> host.isUp() && host.databaseCopy.isEmpty())
                .toList();
    }

    List<SimHost> runningIn(String zone) {
        return running().stream()
                .filter(host -> cluster.zoneOf(host).equals(Optional.of(zone)))
                .toList();
    }

    @Override
    boolean haveFaultsEnded() {
        return faults.haveEnded;
    }

    @Override
    long grantedUntilNanos(long token) {
        return leases.grantedUntilNanos(token);
    }

    /** A cluster that is cut off as a whole works beside its successor, unless it stops itself or needs the database. */
    @Override
    boolean areExclusive(Epoch one, Epoch other) {
        if (cluster.hasDiverged || one.equals(other)) {
            return !cluster.hasDiverged;
        }

        return !faults.hasRestored && (plan.discovery() == Plan.Discovery.RECOVERING || plan.reliesOnDatabase());
    }

    /** An epoch that continues the log in the database knows all earlier runs. */
    @Override
    boolean shareDueTimes(Epoch one, Epoch other) {
        return areExclusive(one, other) && (one.equals(other) || plan.reliesOnDatabase());
    }

    @Override
    boolean areTokensUnique() {
        return !faults.hasLostEpoch && (!cluster.hasDiverged || hasCorrectClocks());
    }

    private boolean hasCorrectClocks() {
        return !plan.faults().contains(Faults.Kind.CLOCK_JUMP);
    }
}
