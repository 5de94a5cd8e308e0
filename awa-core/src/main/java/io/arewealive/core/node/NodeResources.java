package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.network.Channel;
import io.arewealive.core.network.HostChannels;
import io.arewealive.core.network.JGroupsChannel;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.pool.Dependence;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.management.MBeanServer;

/** Opens the keys, files and connections of a node. */
final class NodeResources {

    private static final AsyncLogger LOG = AsyncLogger.of(NodeResources.class);

    private final NodeEnvironment env;
    private final AwaConfig config;
    private final Threads threads;
    private final Storage storage;
    private final DataDirectory data;
    private final Optional<ClusterKeys> keys;
    private final MachineSetup machineSetup;
    private final FileLog log;
    private final StartMode startMode;
    private final Optional<UUID> cluster;
    private final Channel channel;
    private volatile boolean needsDatabase = true;
    private volatile Supplier<Dependence> dependence = () -> Dependence.NONE;
    private CompletableFuture<Void> writersClosed = CompletableFuture.completedFuture(null);

    /** Lets tests replace the transport, and access the channel and the disks. */
    record Replacements(
            UnaryOperator<ChannelOptions> channelOptions,
            BiConsumer<NodeId, JGroupsChannel> onChannel,
            UnaryOperator<Disk> disks) {}

    NodeResources(NodeEnvironment env, Replacements replacements) {
        this.env = env;
        this.config = env.config();
        this.threads = env.threads();
        var keySource = new KeySource(config, env.wallClock());
        Optional<ClusterKeys> fileKeys = keySource.openFile();
        this.storage = env.closeSequence()
                .add(new Storage(
                        config, env.plan(), env.wallClock(), threads, () -> needsDatabase, () -> dependence.get()));
        if (config.place().directory().map(DataDirectory::isNew).orElse(true)) {
            HeapCheck.ofProcess().requireRoomFor(config, env.wording());
        }
        config.place()
                .directory()
                .filter(DataDirectory::isNew)
                .ifPresent(unused -> StartMode.requireStartMode(env.plan(), config, env.wording()));
        DataOpener.Opened opened = new DataOpener(config, replacements.disks(), env.nanos())
                .open(storage.discoveryTable()
                        .map(table -> new DatabaseCheck(
                                threads, config, table, env.plan().failFast())));
        this.data = opened.data();
        env.closeSequence().add(this::releaseWhenClosed);
        this.keys = config.start().discovery().keysInDatabase()
                ? storage.discoveryTable().map(table -> keySource.openDatabase(table, data.path(), env.closeSequence()))
                : fileKeys;
        this.machineSetup = new MachineSetup(
                config,
                keys.isPresent(),
                HostChannels.of(env.plan()).isPresent(),
                () -> storage.discoveryTable()
                        .filter(DiscoveryTable::isInProcess)
                        .isPresent(),
                env.wording().style());
        this.log = opened.log().orElseGet(() -> data.openLog(LogOptions.standard(), env.nanos()));
        this.startMode = new StartMode(env.plan(), config, data, env.nanos(), env.wallClock()::millis);
        this.cluster = startMode.cluster(env.wording());
        try {
            this.channel = new PortSelection(config, data.path()).open(listen -> openChannel(listen, replacements));
        } catch (StartException e) {
            throw startMode.withPreviousAddress(e);
        }
        startMode.storeSettings(channel.port());
    }

    Storage storage() {
        return storage;
    }

    DataDirectory data() {
        return data;
    }

    Optional<ClusterKeys> keys() {
        return keys;
    }

    MachineSetup machineSetup() {
        return machineSetup;
    }

    FileLog log() {
        return log;
    }

    StartMode startMode() {
        return startMode;
    }

    Optional<UUID> cluster() {
        return cluster;
    }

    Channel channel() {
        return channel;
    }

    void setNeedsDatabase(boolean needs) {
        needsDatabase = needs;
    }

    void setDependence(Supplier<Dependence> source) {
        dependence = source;
    }

    /** Keeps the data directory locked until a writer of its files has closed. */
    void keepLockedUntil(CompletableFuture<Void> writerClosed) {
        writersClosed = CompletableFuture.allOf(writersClosed, writerClosed);
    }

    private void releaseWhenClosed() {
        CompletableFuture<Void> unused = writersClosed.thenRun(this::release);
    }

    private void release() {
        try {
            data.close();
        } catch (IOException e) {
            LOG.warn("node={} closing the data directory failed: {}", env.name(), e.toString());
        }
    }

    private Channel openChannel(ChannelOptions.Listen listen, Replacements replacements) {
        OptionalInt port = config.identity().port();
        var options = new ChannelOptions(
                config.identity().cluster(),
                data.identity().node(),
                env.name(),
                data.identity().incarnation(),
                listen,
                Optional.of(config.identity().host())
                        .filter(host -> !host.equals(config.network().bind()))
                        .map(host -> new ChannelOptions.Advertised(host, port.orElse(0), startMode.previousAddress())),
                config.start().join().stream().map(HostPort::toString).toList(),
                machineSetup.timing(),
                ChannelOptions.Transport.TCP,
                HostChannels.of(env.plan()),
                keys,
                config.security().insecure());
        JGroupsChannel opened =
                JGroupsChannel.create(replacements.channelOptions().apply(options), env.random(), threads);
        replacements.onChannel().accept(data.identity().node(), opened);
        env.plan().resource(TestHooks.class).ifPresent(hooks -> hooks.attach(threads, opened));
        if (env.isOn("awa.jmx.jgroups") && env.isOn("awa.jmx.enabled")) {
            opened.registerMBeans(
                    env.plan().resource(MBeanServer.class).orElseGet(ManagementFactory::getPlatformMBeanServer));
        }
        data.identity().clusterId().ifPresent(opened::setClusterId);
        opened.open(env.receiver());
        env.closeSequence().add(opened);
        return opened;
    }
}
