package io.arewealive.core.simulation;

import io.arewealive.core.consensus.bootstrap.BootstrapMembers;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.machine.context.Tuning;
import io.arewealive.core.consensus.machine.membership.GracefulLeave;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.OfflineLogSurvey;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.spi.RemedyStyle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs several nodes on one thread with virtual time. The state machines and the log code are the real ones; the disks are in memory,
 * and processes can be killed and restarted. Use {@link #network} to cut connections, and {@link #client} to send requests.
 */
public final class LocalCluster {

    public static final UUID CLUSTER = new UUID(42, 42);
    public static final LivenessTiming LIVENESS =
            new LivenessTiming(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofMillis(150));
    public static final RaftTiming RAFT = new RaftTiming(
            Duration.ofMillis(100),
            Duration.ofMillis(700),
            Duration.ofMillis(1_400),
            Duration.ofMillis(20),
            Duration.ofMillis(70),
            Duration.ofMillis(400),
            64 * 1024,
            8,
            1_000,
            1 << 24,
            100);

    public final Map<NodeId, SimHost> hosts = new LinkedHashMap<>();
    public final SimNetwork network;
    public final SimClient client;

    private final SimTimeline timeline;
    private final Random random;
    private final SimRuntime runtime;
    /** The random bits of incarnations. They have their own source, so that they do not influence the course of a seed. */
    private final Random incarnationBits;

    public NodeSetup.Snapshots snapshots = NodeSetup.Snapshots.every(1_000);
    /** The offset of the wall clocks of all hosts. It begins with 1 ms, because a wall-clock time of 0 means "never". */
    public long clockMillis = 1;

    /** The configured nodes that bootstrap the cluster together; empty if a single node does. */
    public List<String> bootstrapMembers = List.of();

    /** The time that a disk needs for a write. Pending writes are lost if the process ends. With 0, writes complete immediately. */
    public long syncNanos;

    /** The tie-breaker that is configured on all nodes, if any. */
    public Optional<SimTieBreaker> witness = Optional.empty();

    /** The database through which all nodes find each other, if any. */
    Optional<SimDatabase> database = Optional.empty();

    /** Whether a leader has continued without commits that the database has lost, so that the nodes no longer agree on one history. */
    boolean hasDiverged;

    RaftTiming raft = RAFT;
    LivenessTiming liveness = LIVENESS;
    Supplier<Disk> disks = MemoryDisk::new;
    public SizeLimits sizes = SizeLimits.STANDARD;
    public int maxVoters = 3;

    /** One letter for the zone of each node, repeated for further nodes; a hyphen for a node without one. */
    public String zones = "-";

    public BiConsumer<SimHost, List<Effect>> afterStep = (host, effects) -> {};

    public LocalCluster(long seed) {
        random = new Random(seed);
        incarnationBits = new Random(seed);
        runtime = new SimRuntime(this, random);
        timeline = new SimTimeline(this, runtime);
        network = new SimNetwork(this, timeline, random);
        client = new SimClient(this, random);
    }

    /** Uses the timing of the default profile, with connections that keep messages in order. */
    public void useDefaultProfile(int maxBatchBytes) {
        network.keepsOrder = true;
        liveness = new LivenessTiming(Duration.ofMillis(200), Duration.ofMillis(600), Duration.ofMillis(150));
        raft = new RaftTiming(
                Duration.ofMillis(190),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Duration.ofMillis(20),
                Duration.ofMillis(70),
                Duration.ofMillis(500),
                maxBatchBytes,
                16,
                8_192,
                1 << 24,
                100);
    }

    private NodeSetup.JoinOptions joinOptions(SimHost host) {
        return new NodeSetup.JoinOptions(
                host.replace,
                bootstrapMembers.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new BootstrapMembers(bootstrapMembers, host.promise)),
                host.first,
                database.filter(any -> host.withoutDatabase.isEmpty()).map(each -> each.setup(host)));
    }

    /** Returns whether the database has lost commits that running nodes may lack, too. */
    boolean hasLostCommits() {
        return database.filter(each -> each.hasLostCommits).isPresent();
    }

    public SimHost host(int number) {
        return hosts.get(id(number));
    }

    public static NodeId id(int number) {
        return new NodeId(new UUID(0, number));
    }

    public static Node node(int number) {
        return node(number, Lifetime.PERMANENT);
    }

    public static Node node(int number, Lifetime lifetime) {
        return new Node(id(number), "n" + number, "127.0.0.1", 7800 + number, lifetime, Votes.AUTO, false, true, false);
    }

    /** Starts a node with an empty disk. The first one bootstraps the cluster, the others join it. */
    public SimHost start(int number, boolean first) {
        return start(node(number), first);
    }

    /** Starts a node with this row and an empty disk. The first one bootstraps the cluster, the others join it. */
    public SimHost start(Node self, boolean first) {
        var host = new SimHost(self.id(), self, disks.get());
        hosts.put(host.id, host);
        if (first) {
            host.clusterId = Optional.of(CLUSTER);
            FileLog log = open(host);
            log.saveSnapshot(
                    new SnapshotMeta(1, 0, Membership.of(Set.of(host.id))),
                    ClusterState.bootstrapSnapshot(CLUSTER, Map.of(), 0));
            close(log);
        }
        boot(host);
        return host;
    }

    /** The row of a witness, which votes but stores no data. */
    public static Node witness(int number) {
        return new Node(
                id(number),
                "w" + number,
                "127.0.0.1",
                7800 + number,
                Lifetime.PERMANENT,
                Votes.AUTO,
                true,
                true,
                false);
    }

    /** Stops nodes gracefully and at the same time, as an operator does, and returns how long that took. */
    public Duration stop(int... numbers) {
        Map<Integer, Long> tokens = new TreeMap<>();
        IntStream.of(numbers).forEach(number -> tokens.put(number, client.request(number, this::leave)));
        return runUntil(Duration.ofSeconds(4), "the nodes have left", () -> {
            tokens.forEach((number, token) -> {
                if (host(number).isUp() && host(number).answers.containsKey(token)) {
                    host(number).databaseCopy.or(() -> database).ifPresent(each -> each.deregister(host(number)));
                    kill(number);
                }
            });
            return IntStream.of(numbers).noneMatch(number -> host(number).isUp());
        });
    }

    Input leave(long token) {
        return new Input.Leave(
                token, GracefulLeave.timeout(database.map(each -> each.quorum)).toNanos());
    }

    /** Does the same as {@code awa recover --force} on a node that is down. */
    public void recover(int number) {
        SimHost host = host(number);
        Epoch next = host.epoch.next(new UUID(random.nextLong(), 1));
        FileLog previous = open(host);
        var survivor = OfflineLogSurvey.of(host.clusterId.orElseThrow(), previous.recovered())
                .recover(
                        host.id, next, new UUID(random.nextLong(), 2), now(host).wallMillis());
        close(previous);
        host.setDiskAside(disks.get());
        FileLog log = open(host);
        log.installSnapshot(new RaftEffect.PersistSnapshot(0, survivor.meta(), survivor.data(), true));
        close(log);
        host.epoch = next;
    }

    /** Starts a node with this row and an empty disk, optionally as the replacement of the node with the same name. */
    public SimHost join(Node self, boolean replace) {
        return join(self, replace, Optional.empty());
    }

    /** Starts a node with an empty disk that is configured as the first one of its cluster and waits this long for contact. */
    public SimHost startFirst(Node self, Duration maxWait) {
        return startFirst(self, new NodeSetup.FirstWait(maxWait, maxWait));
    }

    public SimHost startFirst(Node self, NodeSetup.FirstWait wait) {
        return join(self, false, Optional.of(wait));
    }

    private SimHost join(Node self, boolean replace, Optional<NodeSetup.FirstWait> first) {
        var host = new SimHost(self.id(), self, disks.get());
        host.replace = replace;
        host.first = first;
        hosts.put(host.id, host);
        boot(host);
        return host;
    }

    /** Starts the process with the current content of its disk. */
    public void boot(SimHost host) {
        FileLog log = open(host);
        host.log = Optional.of(log);
        host.starts = host.starts.next(incarnationBits.nextInt());
        RecoveredState recovered = log.recovered();
        if (!(host.disk instanceof SimDisk)) {
            host.stored = new StoredCopy(); // scenarios copy and replace these disks
        }
        host.stored.replaceBy(recovered);
        var machine = new NodeMachine(setup(host), host.clusterId, recovered, random, now(host))
                .inEpoch(host.epoch)
                .withLeaseChoice(host.leaseChoice);
        host.withoutDatabase.ifPresent(machine::withQuorumNeed);
        host.machine = Optional.of(witness.isPresent() ? machine.withTieBreaker() : machine);
        host.published = Optional.empty();
        host.nextStepNanos = nanos();
        host.frozen = false;
        host.isOff = false;
        host.isViewSuspended = false;
        post(host.id, new Input.StoreOpened(Optional.of(new Input.Stored(0, 0, ChangeHash.EMPTY)), 0, ""));
        network.updateViews();
    }

    Optional<String> zoneOf(SimHost host) {
        return Optional.of(String.valueOf(zones.charAt(Math.floorMod(host.number() - 1, zones.length()))))
                .filter(zone -> !zone.equals("-"));
    }

    public NodeSetup setup(SimHost host) {
        var tuning = new Tuning(liveness, raft, maxVoters, sizes, Map.of());
        return new NodeSetup(
                        host.self,
                        zoneOf(host),
                        "test",
                        "0",
                        "/data",
                        "loopback",
                        RemedyStyle.COMMANDS,
                        host.starts,
                        database.isPresent() && host.withoutDatabase.isEmpty() ? List.of() : List.of("127.0.0.1:7801"),
                        joinOptions(host),
                        Map.of(),
                        snapshots,
                        host.storeCapacity,
                        host.runsPackages,
                        tuning,
                        settings -> tuning)
                .renamed(host.id);
    }

    /** Kills the process. Everything that is not on disk is lost, and the connections are closed. */
    public void kill(int number) {
        SimHost host = host(number);
        host.machine = Optional.empty();
        host.log.ifPresent(LocalCluster::close);
        host.log = Optional.empty();
        host.stalledEffects.clear();
        host.mailbox.clear();
        host.pendingWrites.clear();
        host.syncAt = Long.MAX_VALUE;
        host.diskFailed = false;
        host.diskStalled = false;
        timeline.dropInputsOf(host);
        network.closeConnections(host);
    }

    /** Cuts the power of the host. Any part of the pending disk writes may have been completed, and the last one may be torn. */
    void powerLoss(int number) {
        SimHost host = host(number);
        if (host.disk instanceof SimDisk disk) {
            host.isOff = random.nextBoolean();
            if (!host.pendingWrites.isEmpty() && random.nextBoolean()) {
                disk.crashAfter(random.nextInt(2 * host.pendingWrites.size() + 1));
                host.syncAt = nanos();
                runtime.sync(host);
            }
            if (host.isUp()) {
                kill(number);
            }
            disk.crash();
        } else {
            kill(number);
        }
    }

    /** Fills the disk. Writes stall, and the process keeps running. */
    public void fillDisk(int number) {
        host(number).diskFull = true;
    }

    /** Makes the disk hang. It completes no writes and reports no error. */
    public void hangDisk(int number) {
        host(number).diskSilent = true;
        fillDisk(number);
    }

    /** Makes the disk writable again, and executes the stalled writes in order. */
    public void repairDisk(int number) {
        SimHost host = host(number);
        host.diskFull = false;
        if (!host.stalledEffects.isEmpty()) {
            if (!host.diskSilent) {
                post(host.id, new Input.PersistResumed());
            }
            host.diskSilent = false;
            List.copyOf(host.stalledEffects).forEach(effect -> runtime.execute(host, effect));
            host.stalledEffects.clear();
        }
    }

    /** The log entries after the snapshot, for a node that is down. */
    public List<Entry> entries(int number) {
        FileLog log = open(host(number));
        try {
            return log.recovered().entries();
        } finally {
            close(log);
        }
    }

    static FileLog open(SimHost host) {
        try {
            return FileLog.open(host.disk, LogOptions.small(), () -> 0L);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void close(FileLog log) {
        try {
            log.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Now now() {
        return new Now(nanos(), nanos() / 1_000_000 + clockMillis);
    }

    public Now now(SimHost host) {
        return new Now(host.ownNanos(nanos()), nanos() / 1_000_000 + clockMillis + host.clockMillis);
    }

    /** The current virtual time. */
    public long nanos() {
        return timeline.nanos();
    }

    /** Advances the virtual time. */
    public void run(Duration time) {
        timeline.run(time);
    }

    /**
     * Advances the virtual time until the condition is true, and returns how long that took.
     *
     * @throws AssertionError if it takes longer than {@code timeout}
     */
    public Duration runUntil(Duration timeout, String description, BooleanSupplier condition) {
        return timeline.runUntil(timeout, description, condition);
    }

    /** Schedules an action outside of the nodes. */
    void after(long delayNanos, Runnable action) {
        timeline.after(delayNanos, action);
    }

    /** Delivers an input to a node. */
    public void post(NodeId to, Input input) {
        timeline.post(to, input);
    }

    public void deliver(SimHost host, Input input) {
        post(host.id, input);
    }

    /** Waits until the given nodes have joined and have the same node table. */
    public Duration settle(Duration timeout, int... numbers) {
        return runUntil(timeout, "all joined and equal", () -> {
            Set<String> states = new HashSet<>();
            for (int number : numbers) {
                Optional<NodeSnapshot> snapshot = host(number).published;
                if (snapshot.isEmpty() || !snapshot.get().joined()) {
                    return false;
                }
                states.add(snapshot.get().table().version() + " "
                        + snapshot.get().table().hash());
            }
            return states.size() == 1;
        });
    }

    /** Waits until all running nodes agree on a leader, and returns its number. */
    public int leader() {
        runUntil(Duration.ofSeconds(10), "a leader", () -> leaders().size() == 1);
        String name = leaders().iterator().next();
        return Integer.parseInt(name.substring(1));
    }

    private Set<String> leaders() {
        Set<String> leaders = new HashSet<>();
        hosts.values().stream()
                .filter(SimHost::isUp)
                .forEach(host -> leaders.add(host.snapshot().status().leader().orElse("")));
        return leaders.contains("") ? Set.of() : leaders;
    }

    public String describe() {
        var text = new StringBuilder();
        for (SimHost host : hosts.values()) {
            text.append(host.self.name()).append(host.isUp() ? " up " : " down ");
            host.published.ifPresent(snapshot -> text.append(snapshot.status().version())
                    .append(snapshot.joined() ? " joined" : " not joined")
                    .append(" leader=")
                    .append(snapshot.status().leader())
                    .append(" term=")
                    .append(snapshot.status().term())
                    .append(" voters=")
                    .append(snapshot.status().voters())
                    .append(" problems=")
                    .append(snapshot.status().problems()));
            text.append('\n');
        }
        return text.toString();
    }
}
