package io.arewealive.core.node;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.machine.membership.GracefulLeave;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.consensus.step.StatusCodec;
import io.arewealive.core.controller.MajorityClock;
import io.arewealive.core.network.Channel;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.DiscoveryCaller;
import io.arewealive.core.runtime.EffectDispatcher;
import io.arewealive.core.runtime.KnownNodesWriter;
import io.arewealive.core.runtime.LogWriter;
import io.arewealive.core.runtime.NodeLoop;
import io.arewealive.core.runtime.ReachabilityCheck;
import io.arewealive.core.runtime.StoreWriter;
import io.arewealive.core.runtime.TieBreakerCaller;
import io.arewealive.core.runtime.publish.EventBus;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.runtime.publish.KeyWatches;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.HostResolver;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** Creates the state machine of a node, the loop that runs it, and the threads that execute its effects. */
final class NodeRuntime {

    /** How long a node tries to catch up with its cluster before it opens its SQL store. */
    private static final Duration STORE_DELAY = Duration.ofSeconds(5);

    private final NodeEnvironment env;
    private final AwaConfig config;
    private final Threads threads;
    private final NodeResources opened;
    private final TieBreakerLog tieBreakerLog;
    private final KeyHistory history = new KeyHistory();
    private final List<Runnable> snapshotListeners = new CopyOnWriteArrayList<>();
    private final Optional<KnownNodesWriter> knownNodesWriter;
    private final SnapshotHolder snapshots;
    private final ReplicatedRecords records;
    private final StatusAssembler status;
    private final EventBus bus;
    private final StoreWriter store;
    private final LogWriter writer;
    private final KeyWatches watches;
    private final NodeLoop loop;
    private final ManagementInterfaces interfaces;
    private volatile BooleanSupplier hasReceivers = () -> false;

    /** How far the clock of this node was behind the cluster's clock when the node began to stop. */
    private volatile long clockLagMillis;

    private Instant keyExpiry = Instant.MIN; // accessed by the loop only

    NodeRuntime(NodeEnvironment env, NodeResources opened) {
        this.env = env;
        this.config = env.config();
        this.threads = env.threads();
        this.opened = opened;
        this.tieBreakerLog = new TieBreakerLog(env.name(), env.nanos());
        Storage storage = opened.stored().storage();
        DataDirectory data = opened.data();
        Channel channel = opened.channel();
        Optional<UUID> cluster = opened.stored().cluster();
        Node self = opened.machineSetup().self(data.identity().node(), channel.port());
        env.lifecycle()
                .starting(new FirstJoin(
                        data.identity().clusterId().isPresent(), env.nanos().getAsLong()));
        RecoveredState recovered = cluster.isPresent() ? opened.stored().log().recovered() : RecoveredState.empty();
        boolean mayBootstrap = opened.stored().startMode().abandoned().isEmpty();
        var machine = new NodeMachine(
                        opened.machineSetup().setup(self, data, mayBootstrap, () -> hasReceivers.getAsBoolean()),
                        cluster,
                        recovered,
                        env.random(),
                        env.now())
                .inEpoch(data.identity().epoch())
                .withQuorumNeed(opened.machineSetup().quorumNeed(env.plan().standalone()))
                .withLeaseChoice(opened.machineSetup().leaseChoice(env.cpuLimit()));
        Optional<TieBreakerCaller> tieBreaker = storage.tieBreaker()
                .map(place -> env.closeSequence()
                        .add(new TieBreakerCaller(
                                threads,
                                place,
                                new TieBreakerMemory(data),
                                env.mailbox(),
                                config::masked,
                                env.nanos())));
        tieBreaker.ifPresent(given -> machine.withTieBreaker());
        Optional<DiscoveryCaller> discovery = storage.discoveryTable().map(table -> openDiscovery(table, data));

        this.knownNodesWriter = data.path()
                .map(directory -> env.closeSequence()
                        .add(new KnownNodesWriter(
                                threads, directory, () -> data.identity().clusterId())));
        this.snapshots = new SnapshotHolder(
                FallbackStatus.initial(
                        config.identity().cluster(),
                        self,
                        opened.machineSetup().security(),
                        env.wallClock().instant()),
                env.nanos(),
                this::published);
        this.records = new ReplicatedRecords(() -> snapshots.latest().keys().view(), history);
        this.status = new StatusAssembler(
                snapshots,
                records,
                threads,
                env.wallClock()::instant,
                env.wording().style());
        env.receiver()
                .setStatusSupplier(() -> Optional.of(status.status())
                        .filter(current -> !current.nodes().isEmpty())
                        .map(StatusCodec::encode));
        this.bus =
                env.closeSequence().add(new EventBus(threads, config.retention().listenerQueue()));
        this.store = new StoreWriter(
                threads,
                storage.openStore(data),
                env.mailbox(),
                env.wallClock()::instant,
                () -> storage.retention(snapshots.latest().settings()));
        opened.stored().keepLockedUntil(store.closed());
        env.closeSequence().add(store);
        this.writer = new LogWriter(
                threads,
                opened.stored().log(),
                env.mailbox(),
                (wanted, total, bytes) ->
                        channel.send(wanted.to(), chunk(data.identity().epoch(), wanted, total, bytes)),
                opened.stored().startMode().identityStore(opened.stored().log(), channel));
        opened.stored().keepLockedUntil(writer.closed());
        env.closeSequence().add(writer);
        var reachabilityCheck = env.closeSequence()
                .add(new ReachabilityCheck(
                        threads,
                        env.mailbox(),
                        new HostResolver(config.network().bind())::first));
        this.watches = env.closeSequence().add(new KeyWatches(threads, history));
        var dispatcher = new EffectDispatcher(
                threads,
                env.wallClock().instant(),
                channel,
                writer,
                store,
                env.calls(),
                snapshots,
                bus,
                history,
                reachabilityCheck,
                ask -> tieBreaker.ifPresent(given -> given.ask(ask)),
                query -> discovery.ifPresent(given -> given.ask(query)));
        this.loop = env.closeSequence()
                .add(new NodeLoop(threads, machine, env.mailbox(), dispatcher, env::now, this::loopFailed));
        this.interfaces = env.closeSequence().add(new ManagementInterfaces(status, threads, env.wallClock()));
        env.closeSequence().add(channel);
        env.closeSequence().add(env.calls()::close);
        Duration leaveTimeout = GracefulLeave.timeout(
                discovery.map(any -> config.start().discovery().quorum()));
        env.closeSequence()
                .add(() -> env.calls()
                        .tryAsk(
                                Effect.LeaveDone.class,
                                leaveTimeout,
                                token -> new Input.Leave(token, leaveTimeout.toNanos())));
    }

    void start() {
        writer.start();
        store.start(storeDelay(opened.stored().cluster().isPresent()));
        loop.start();
    }

    NodeLoop loop() {
        return loop;
    }

    SnapshotHolder snapshots() {
        return snapshots;
    }

    KeyHistory history() {
        return history;
    }

    ReplicatedRecords records() {
        return records;
    }

    StatusAssembler status() {
        return status;
    }

    EventBus bus() {
        return bus;
    }

    StoreWriter store() {
        return store;
    }

    LogWriter writer() {
        return writer;
    }

    KeyWatches watches() {
        return watches;
    }

    ManagementInterfaces interfaces() {
        return interfaces;
    }

    boolean hasDiscovery() {
        return opened.stored().storage().discoveryTable().isPresent();
    }

    void setHasReceivers(BooleanSupplier source) {
        hasReceivers = source;
    }

    /** Adds a listener that the loop calls with each snapshot. The listener must not block. */
    void onSnapshot(Runnable listener) {
        snapshotListeners.add(listener);
    }

    /**
     * Measures how far this node's clock is behind the cluster time. Called early in the shutdown, while the clocks of
     * the other nodes are still known. The lag is added to the stop time that this node writes to the discovery table.
     */
    void measureClockLag() {
        clockLagMillis =
                Math.max(0, MajorityClock.offsetMillis(snapshots.latest().status()));
    }

    /**
     * Handles a failure of the loop, after which this node cannot lead, vote or respond. Closes the channel so that
     * other nodes notice immediately, as if the process had exited, and publishes the reason to local callers. May be
     * called again if this method itself fails.
     */
    void loopFailed(Throwable failure) {
        env.lifecycle().failed();
        env.calls().close(); // close before the mailbox, or calls that the mailbox rejects would count as overload
        env.mailbox().close();
        snapshots.publish(FallbackStatus.failed(snapshots.latest(), failure));
        opened.channel().close();
    }

    /**
     * Returns how long this node may try to catch up with its cluster before it opens the SQL store. The result is zero
     * for the first node of a new cluster. The first node can open the store right away, because it has to wait anyway
     * to see whether an existing cluster contacts it.
     */
    private Duration storeDelay(boolean hasCluster) {
        return hasCluster || !config.start().join().isEmpty() ? STORE_DELAY : Duration.ZERO;
    }

    private DiscoveryCaller openDiscovery(DiscoveryTable table, DataDirectory data) {
        var caller = env.closeSequence()
                .add(new DiscoveryCaller(threads, table, env.mailbox(), config::masked, env.nanos()));
        if (config.identity().lifetime() == Lifetime.EPHEMERAL) {
            env.closeSequence()
                    .add(() -> caller.deregister(
                            data.identity().node(),
                            env.lifecycle().hasJoined()
                                    ? Optional.of(env.wallClock().instant().plusMillis(clockLagMillis))
                                    : Optional.empty()));
        } else {
            env.closeSequence().add(() -> caller.resign(data.identity().node()));
        }
        return caller;
    }

    private void published(NodeSnapshot snapshot) {
        env.lifecycle().published(snapshot);
        env.calls().startup().published(snapshot);
        opened.stored()
                .setNeedsDatabase(!snapshot.status().quorum()
                        || snapshot.status().voters().contains(snapshot.status().viewer()));
        updateKeyExpiry();
        knownNodesWriter.ifPresent(each -> each.update(snapshot));
        tieBreakerLog.update(snapshot.status());
        snapshotListeners.forEach(Runnable::run);
    }

    private void updateKeyExpiry() {
        opened.keys()
                .map(ClusterKeys::expiry)
                .filter(end -> !end.equals(keyExpiry))
                .ifPresent(end -> {
                    keyExpiry = end;
                    env.mailbox().result(new Input.KeysValidUntil(end.toEpochMilli()));
                });
    }

    private static Bytes chunk(Epoch epoch, RaftEffect.SendSnapshotChunk wanted, long total, Bytes data) {
        var chunk = new RaftMessage.SnapshotChunk(wanted.term(), wanted.meta(), wanted.offset(), total, data);
        return MessageCodec.encode(new Message.Raft(chunk).inEpoch(epoch));
    }
}
