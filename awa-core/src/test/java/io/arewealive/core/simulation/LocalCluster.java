package io.arewealive.core.simulation;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.bootstrap.BootstrapMembers;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.machine.context.Tuning;
import io.arewealive.core.consensus.machine.membership.GracefulLeave;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.OfflineLogSurvey;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.RemedyStyle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs several nodes on one thread with virtual time. The state machines and the log code are the real ones; the disks are in memory,
 * connections can be cut, and processes can be killed and restarted.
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

    /**
     * The delay until a closed connection is reported. It exceeds the normal delay of messages, so that those sent before the process ended
     * arrive first.
     */
    private static final long CLOSE_DELAY_NANOS = 600_000;

    private static final UUID NO_CLUSTER = new UUID(0, 0);

    public final Map<NodeId, SimHost> hosts = new LinkedHashMap<>();
    private final Set<Link> cuts = new HashSet<>();

    /** The connections, in both directions, with the time of their last use. One exists as soon as either node has sent a message to the other. */
    private final Map<Link, Long> connections = new HashMap<>();

    /** Whether changes of the network lead to no new views. */
    public boolean postponesViews;

    private boolean awaitsViews;

    /** How long the handshake of a new connection takes at most. Needs {@link #keepsOrder}. */
    public Duration maxHandshake = Duration.ZERO;

    /** The inputs that have arrived at frozen hosts. */
    private final Map<SimHost, List<QueuedInput>> unread = new LinkedHashMap<>();

    private final Map<Link, Long> lastArrival = new HashMap<>();
    private final PriorityQueue<QueuedInput> queue = new PriorityQueue<>();
    private final PriorityQueue<TimedAction> actions = new PriorityQueue<>();
    private final Random random;
    private final SimRuntime runtime;
    /** The random bits of incarnations. They have their own source, so that they do not influence the course of a seed. */
    private final Random incarnationBits;

    private long nanos = 1;
    private long lastNumber;
    private long lastToken;
    public NodeSetup.Snapshots snapshots = NodeSetup.Snapshots.every(1_000);
    /** The offset of the wall clocks of all hosts. It begins with 1 ms, because a wall-clock time of 0 means "never". */
    public long clockMillis = 1;

    /** The configured nodes that bootstrap the cluster together; empty if a single node does. */
    public List<String> bootstrapMembers = List.of();

    /** The percentage of messages that are lost. */
    public int lossPercent;

    /** The percentage of messages that are delayed. They also delay the later ones on the same connection. */
    int slowPercent;

    /** Whether the messages of a connection stay in order even if none is delayed. */
    public boolean keepsOrder;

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

    private record Link(NodeId from, NodeId to) {}

    private record QueuedInput(long at, long number, NodeId to, Input input) implements Comparable<QueuedInput> {
        @Override
        public int compareTo(QueuedInput other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** An action outside of the nodes at a given time. */
    private record TimedAction(long at, long number, Runnable action) implements Comparable<TimedAction> {
        @Override
        public int compareTo(TimedAction other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    public LocalCluster(long seed) {
        random = new Random(seed);
        incarnationBits = new Random(seed);
        runtime = new SimRuntime(this, random);
    }

    /** Uses the timing of the default profile, with connections that keep messages in order. */
    public void useDefaultProfile(int maxBatchBytes) {
        keepsOrder = true;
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
                database.map(each -> each.setup(host)));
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
        IntStream.of(numbers).forEach(number -> tokens.put(number, request(number, this::leave)));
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
        FileLog former = open(host);
        var survivor = OfflineLogSurvey.of(host.clusterId.orElseThrow(), former.recovered())
                .recover(
                        host.id, next, new UUID(random.nextLong(), 2), now(host).wallMillis());
        close(former);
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
        host.machine = Optional.of(witness.isPresent() ? machine.withTieBreaker() : machine);
        host.published = Optional.empty();
        host.nextStepNanos = nanos;
        host.frozen = false;
        host.isOff = false;
        host.isViewSuspended = false;
        post(host.id, new Input.StoreOpened(Optional.of(new Input.Stored(0, 0, ChangeHash.EMPTY)), 0, ""));
        updateViews();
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
                        database.isPresent() ? List.of() : List.of("127.0.0.1:7801"),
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
        queue.removeIf(queued -> queued.to().equals(host.id) || isPingReplyOf(host, queued.input()));
        unread.remove(host);
        unread.values().forEach(inputs -> inputs.removeIf(queued -> isPingReplyOf(host, queued.input())));
        hosts.values().stream()
                .filter(other -> connections.remove(new Link(host.id, other.id)) != null
                        && connections.remove(new Link(other.id, host.id)) != null)
                .filter(other -> other.isUp() && !host.isOff && connected(host.id, other.id))
                .forEach(other -> queue.add(new QueuedInput(
                        nanos + CLOSE_DELAY_NANOS, ++lastNumber, other.id, new Input.ConnectionClosed(host.id))));
        updateViews();
    }

    /** Cuts the power of the host. Any part of the pending disk writes may have been completed, and the last one may be torn. */
    void powerLoss(int number) {
        SimHost host = host(number);
        if (host.disk instanceof SimDisk disk) {
            host.isOff = random.nextBoolean();
            if (!host.pendingWrites.isEmpty() && random.nextBoolean()) {
                disk.crashAfter(random.nextInt(2 * host.pendingWrites.size() + 1));
                host.syncAt = nanos;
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

    /** No reply arrives after its connection was closed, where it would prove that its sender is alive. */
    private static boolean isPingReplyOf(SimHost host, Input input) {
        return input instanceof Input.Received received
                && received.from().equals(host.id)
                && received.message().withoutEpoch() instanceof Message.PingReply;
    }

    public void cut(int a, int b) {
        cuts.add(new Link(id(a), id(b)));
        cuts.add(new Link(id(b), id(a)));
        updateViews();
    }

    /** Drops all messages in one direction. */
    public void cutOneWay(int from, int to) {
        cuts.add(new Link(id(from), id(to)));
        updateViews();
    }

    void reconnect(int from, int to) {
        cuts.remove(new Link(id(from), id(to)));
    }

    /** Makes several changes at once, with a single change of the views. */
    public void together(Runnable changes) {
        postponesViews = true;
        changes.run();
        postponesViews = false;
        updateViews();
    }

    /** Returns the number of connections of a node. */
    public long connectionCount(int number) {
        return hosts.keySet().stream()
                .filter(other -> connections.containsKey(new Link(id(number), other)))
                .count();
    }

    /** Closes the connections that have not been used for this long, as nodes without a view do after a longer time. */
    public void releaseIdleConnections(Duration idleTime) {
        connections.values().removeIf(usedNanos -> nanos - usedNanos > idleTime.toNanos());
    }

    public void heal() {
        if (!maxHandshake.isZero()) {
            connections.keySet().removeAll(cuts);
        }
        cuts.clear();
        updateViews();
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

    boolean connected(NodeId a, NodeId b) {
        return cuts.isEmpty() || !cuts.contains(new Link(a, b));
    }

    void updateViews() {
        for (SimHost host : hosts.values()) {
            if (host.isUp() && !postponesViews && !host.isViewSuspended) {
                Set<NodeId> members = new HashSet<>();
                hosts.values().stream()
                        .filter(other -> other.isUp() && connected(host.id, other.id) && !other.isViewSuspended)
                        .forEach(other -> members.add(other.id));
                post(host.id, new Input.ViewChanged(members));
                if (host.clusterId.isEmpty()) {
                    reachSuspendedSeed(host);
                }
            }
        }
    }

    /** Nodes with a view search for others periodically. */
    public void search() {
        hosts.values().stream().filter(host -> !host.isViewSuspended).forEach(this::reachSuspendedSeed);
    }

    /** A node without a view answers the discovery request of a new node with a frame. */
    private void reachSuspendedSeed(SimHost newcomer) {
        hosts.values().stream()
                .filter(seed -> seed.isUp() && seed.isViewSuspended && connected(newcomer.id, seed.id))
                .findFirst()
                .ifPresent(seed -> post(newcomer.id, new Input.MemberReached(seed.id)));
    }

    void setViewSuspended(SimHost host, boolean suspended) {
        if (suspended != host.isViewSuspended) {
            host.isViewSuspended = suspended;
            post(host.id, new Input.ViewChanged(Set.of(host.id)));
            if (!awaitsViews) {
                awaitsViews = true;
                after(CLOSE_DELAY_NANOS, () -> {
                    awaitsViews = false;
                    updateViews();
                });
            }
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
        return new Now(nanos, nanos / 1_000_000 + clockMillis);
    }

    public Now now(SimHost host) {
        return new Now(host.ownNanos(nanos), nanos / 1_000_000 + clockMillis + host.clockMillis);
    }

    /** The current virtual time. */
    public long nanos() {
        return nanos;
    }

    /** Advances the virtual time. */
    public void run(Duration time) {
        long end = nanos + time.toNanos();
        while (step(end)) {
            // execute every step that is due until then
        }
        nanos = end;
    }

    /**
     * Advances the virtual time until the condition is true, and returns how long that took.
     *
     * @throws AssertionError if it takes longer than {@code timeout}
     */
    public Duration runUntil(Duration timeout, String description, BooleanSupplier condition) {
        long begin = nanos;
        long end = nanos + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (!step(end)) {
                throw new AssertionError("not within " + timeout + ": " + description + "\n" + describe());
            }
        }
        return Duration.ofNanos(nanos - begin);
    }

    /** A host that continues receives its unread inputs within a millisecond, in any order. */
    private void resumeHosts() {
        for (SimHost host : List.copyOf(unread.keySet())) {
            if (!host.frozen) {
                for (QueuedInput queued : unread.remove(host)) {
                    postAfter(1_000_000 - (nanos - queued.at()) % 1_000_000, host.id, queued.input());
                }
            }
        }
    }

    private boolean step(long end) {
        resumeHosts();
        long next = queue.isEmpty() ? Long.MAX_VALUE : queue.peek().at();
        next = actions.isEmpty() ? next : Math.min(next, actions.peek().at());
        for (SimHost host : hosts.values()) {
            if (host.isUp() && !host.frozen) {
                next = Math.min(next, Math.max(nanos, Math.min(host.nextStepNanos, host.syncAt)));
            }
        }
        if (next > end) {
            return false;
        }
        nanos = Math.max(nanos, next);
        while (!actions.isEmpty() && actions.peek().at() <= nanos) {
            actions.remove().action().run();
        }
        Map<NodeId, List<Input>> due = new LinkedHashMap<>();
        while (!queue.isEmpty() && queue.peek().at() <= nanos) {
            QueuedInput queued = queue.remove();
            due.computeIfAbsent(queued.to(), id -> new ArrayList<>()).add(queued.input());
        }
        for (SimHost host : List.copyOf(hosts.values())) {
            List<Input> inputs = due.getOrDefault(host.id, List.of());
            if (host.isUp() && !host.frozen && host.syncAt <= nanos) {
                runtime.sync(host);
            }
            if (!host.isUp()) {
                continue;
            }
            if (host.frozen) {
                inputs.forEach(input -> unread.computeIfAbsent(host, none -> new ArrayList<>())
                        .add(new QueuedInput(nanos, ++lastNumber, host.id, input)));
                continue;
            }
            if (inputs.isEmpty() && host.nextStepNanos > nanos) {
                continue;
            }
            inputs.forEach(input -> host.mailbox.add(withArrivalTime(host, input)));
            boolean canDefer = host.machine.orElseThrow().canDeferInputs();
            if (host.nextStepNanos <= nanos
                    || !host.mailbox.stream().allMatch(input -> canDefer && input.isDeferrable())) {
                inputs = List.copyOf(host.mailbox);
                host.mailbox.clear();
                runStep(host, inputs);
            }
        }
        return true;
    }

    private Input withArrivalTime(SimHost host, Input input) {
        return input instanceof Input.Received in
                ? new Input.Received(in.from(), in.clusterId(), in.incarnation(), host.ownNanos(nanos), in.message())
                : input;
    }

    private void runStep(SimHost host, List<Input> inputs) {
        NodeMachine machine = host.machine.orElseThrow();
        host.stepCount++;
        long late = Math.max(0, nanos - host.nextStepNanos) + host.extraDelayNanos;
        List<Effect> effects = machine.step(inputs, now(host), late);
        effects.forEach(effect -> runtime.execute(host, effect));
        host.nextStepNanos = host.trueNanos(machine.deadlineNanos());
        afterStep.accept(host, effects);
    }

    /** Schedules an action outside of the nodes. */
    void after(long delayNanos, Runnable action) {
        actions.add(new TimedAction(nanos + delayNanos, ++lastNumber, action));
    }

    void send(SimHost from, NodeId to, Message message) {
        SimHost target = hosts.get(to);
        from.messageCount++;
        boolean isPull = message.withoutEpoch() instanceof Message.Raft raftMessage
                && raftMessage.message() instanceof RaftMessage.Pull;
        if (isPull
                && (from.pulledFrom.isEmpty()
                        || !from.pulledFrom.get(from.pulledFrom.size() - 1).equals(to))) {
            from.pulledFrom.add(to);
        }
        boolean lost = random.nextInt(100) < lossPercent;
        if (lost || target == null || !target.isUp() || !connected(from.id, to)) {
            return;
        }
        useConnection(from.id, to);
        Message copy = MessageCodec.decode(MessageCodec.encode(EarlierVersions.asSentBy(from, message)));
        long delay = 200_000L + random.nextInt(300_000);
        if (slowPercent > 0 || keepsOrder) {
            delay += random.nextInt(100) < slowPercent ? random.nextInt(400_000_000) : 0;
            var link = new Link(from.id, to);
            delay = Math.max(
                    delay, lastArrival.getOrDefault(link, 0L) - nanos); // messages on one connection stay in order
            lastArrival.put(link, nanos + delay);
        }
        if (from.clusterId.isPresent() && target.clusterId.isEmpty()) {
            queue.add(new QueuedInput(nanos + delay, ++lastNumber, to, new Input.ClusterFound(from.self.address())));
        }
        queue.add(new QueuedInput(
                nanos + delay,
                ++lastNumber,
                to,
                new Input.Received(from.id, from.clusterId.orElse(NO_CLUSTER), from.starts.last(), 0, copy)));
    }

    /** The messages of a new connection wait for its handshake. */
    private void useConnection(NodeId from, NodeId to) {
        var link = new Link(from, to);
        boolean needsHandshake = !maxHandshake.isZero() && !connections.containsKey(link);
        long ready = needsHandshake ? nanos + random.nextLong(maxHandshake.toNanos()) : nanos;
        for (Link each : List.of(link, new Link(to, from))) {
            connections.put(each, nanos);
            lastArrival.merge(each, ready, Math::max);
        }
    }

    /** Delivers an input to a node. */
    public void post(NodeId to, Input input) {
        postAfter(1_000, to, input);
    }

    void postAfter(long delayNanos, NodeId to, Input input) {
        queue.add(new QueuedInput(nanos + delayNanos, ++lastNumber, to, input));
    }

    /** Submits an edit to a node. Its outcome appears in {@link SimHost#answers} under the returned token. */
    public long edit(int number, CommandId commandId, TableEdit edit, Duration timeout) {
        long token = ++lastToken;
        post(
                id(number),
                new Input.Submit(token, commandId, "operator:test", new Command.Edit(edit), timeout.toNanos()));
        return token;
    }

    public long request(int number, LongFunction<Input> input) {
        return request(host(number), input);
    }

    public long request(SimHost host, LongFunction<Input> input) {
        long token = ++lastToken;
        post(host.id, input.apply(token));
        return token;
    }

    /** Submits an edit and waits for its outcome. */
    public Outcome editAndWait(int number, TableEdit edit) {
        return await(number, edit(number, new CommandId(new UUID(random.nextLong(), 1)), edit, Duration.ofSeconds(5)));
    }

    public Outcome await(int number, long token) {
        return (Outcome) awaitAnswer(number, token);
    }

    /** Creates a command id in the same way as for a client of this node. */
    public CommandId newCommandId(int number) {
        return CommandId.madeAt(host(number).committedIndex);
    }

    /** Submits a write of the key-value store to a node. Its outcome appears in {@link SimHost#answers} under the returned token. */
    public long write(int number, CommandId commandId, KvWrite write, Duration timeout) {
        long token = request(
                number,
                t -> new Input.Submit(t, commandId, "operator:test", new Command.Write(write), timeout.toNanos()));
        return token;
    }

    /** Submits a write and waits for its outcome. */
    public Outcome writeAndWait(int number, KvWrite write) {
        return await(
                number, write(number, new CommandId(new UUID(random.nextLong(), 2)), write, Duration.ofSeconds(5)));
    }

    /** Performs a linearizable read of a key. */
    @SuppressWarnings("unchecked") // the request was a read of a key
    public Reading<Optional<KvEntry>> read(int number, String key, Duration timeout) {
        return (Reading<Optional<KvEntry>>) awaitAnswer(
                number, request(number, token -> new Input.ReadKey(token, key, timeout.toNanos())));
    }

    private Object awaitAnswer(int number, long token) {
        SimHost host = host(number);
        runUntil(Duration.ofSeconds(20), "an answer", () -> host.answers.containsKey(token));
        return Objects.requireNonNull(host.answers.get(token));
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

    /** Passes an input to a node. */
    public void deliver(SimHost host, Input input) {
        post(host.id, input);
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
