package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.lease.CpuGroup;
import io.arewealive.core.failover.lease.CpuLimit;
import io.arewealive.core.fleet.command.CommandDispatcher;
import io.arewealive.core.fleet.command.HostReport;
import io.arewealive.core.health.NodeHealthParts;
import io.arewealive.core.network.Channel;
import io.arewealive.core.network.JGroupsChannel;
import io.arewealive.core.network.requests.NodeRequests;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.JGroupsVersions;
import io.arewealive.core.node.api.Backups;
import io.arewealive.core.node.api.CoreAwa;
import io.arewealive.core.node.api.CoreCluster;
import io.arewealive.core.node.api.CoreKeyOperations;
import io.arewealive.core.node.api.CoreKeyValue;
import io.arewealive.core.node.api.CoreLog;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.node.deferred.DeferredAwa;
import io.arewealive.core.node.deferred.DeferredStart;
import io.arewealive.core.node.deferred.UnstartedNode;
import io.arewealive.core.node.settings.SharedSettingsWatch;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.Mailbox;
import io.arewealive.core.runtime.MessageReceiver;
import io.arewealive.core.runtime.PendingCalls;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.KeyRenewal;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.DriverSettings;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.core.storage.log.DamagedException;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.LogStats;
import io.arewealive.log.LogDisk;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.spi.ApplicationStart;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Assembles a node from its components, starts it and closes it. This is the only class that reads the system clocks
 * and creates random seeds; it makes no other decisions.
 */
final class NodeAssembly {

    private static final AsyncLogger LOG = AsyncLogger.of(NodeAssembly.class);

    private final NodeBasics basics;
    private final AwaConfig config;
    private final Threads threads;
    private final NodeResources.Replacements replacements;

    NodeAssembly(AwaProvider.Plan plan, AwaConfig config) {
        this(plan, config, UnaryOperator.identity(), (node, channel) -> {}, UnaryOperator.identity());
    }

    /** Creates a node for tests, which can replace the transport and access the channel and the disks. */
    NodeAssembly(
            AwaProvider.Plan plan,
            AwaConfig config,
            UnaryOperator<ChannelOptions> channelOptions,
            BiConsumer<NodeId, JGroupsChannel> onChannel,
            UnaryOperator<Disk> disks) {

        this.config = config;
        this.replacements = new NodeResources.Replacements(channelOptions, onChannel, disks);
        this.threads = new Threads(config.identity().name(), System::nanoTime, config.masking());
        this.basics = new NodeBasics(
                plan,
                config,
                Wording.of(plan.resource(RemedyStyle.class)
                        .orElse(plan.standalone() ? RemedyStyle.COMMANDS : RemedyStyle.JAVA_CALLS)),
                threads,
                plan.resource(InstantSource.class).orElse(InstantSource.system()),
                new CloseSequence());
    }

    Awa start() {
        boolean interrupted = Thread.interrupted(); // an interrupted thread cannot write files
        try {
            config.warnings().forEach(warning -> LOG.warn("node={} configuration: {}", threads.node(), warning));
            threads.start();
            basics.closeSequence().add(threads);
            var stored = new NodeData(basics, replacements.disks());
            var health = new HealthSetup(basics);
            Optional<ApplicationStart> application = basics.plan().resource(ApplicationStart.class);
            return application.isPresent() && canDefer(stored)
                    ? defer(application.get(), stored, health)
                    : assemble(stored, health);
        } catch (RuntimeException | Error e) {
            basics.closeSequence().run();
            if (e instanceof StartException failure && failure.getCause() instanceof DamagedException damage) {
                throw new StartException(failure.reason(), damage.describe(basics.wording()), damage);
            }
            throw e;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns whether the node can start after its application. Without a database, a deployment depends on the join, so
     * the node starts as early as possible. A node that might fail also starts at once, so that its error stops the
     * application. That is a node that has an unknown JGroups version, cannot listen now, or has to create the drivers of hooks.
     */
    private boolean canDefer(NodeData stored) {
        return config.start().discovery().database()
                && JGroupsVersions.appearsSupported()
                && DriverSettings.of(config).isEmpty()
                && new PortSelection(config, stored.directory().path()).canListen();
    }

    private Awa defer(ApplicationStart application, NodeData stored, HealthSetup health) {
        var start = new DeferredStart(
                threads, DeferredStart.MAX_DELAY, () -> assemble(stored, health), basics.closeSequence());
        start.arm();
        var unused = application.completion().thenRun(start::begin);
        DataDirectory data = stored.directory();
        return new DeferredAwa(
                start,
                new UnstartedNode(
                        config.identity().cluster(),
                        threads.node(),
                        data.identity().node(),
                        stored.security(),
                        data.path(),
                        basics.wallClock(),
                        health.description(),
                        health.checks()));
    }

    /** Creates the environment. The time limits of the startup count from this call. */
    private NodeEnvironment createEnvironment() {
        LongSupplier nanos = System::nanoTime;
        var mailbox = new Mailbox();
        return new NodeEnvironment(
                basics.plan(),
                config,
                basics.wording(),
                threads,
                nanos,
                basics.wallClock(),
                new SplittableRandom(new SecureRandom().nextLong()),
                new CpuLimit(new CpuGroup(Path.of("/")), nanos.getAsLong()),
                basics.closeSequence(),
                new Lifecycle(),
                mailbox,
                new PendingCalls(mailbox, basics.plan().standalone() ? StartupWait.none() : new StartupWait(nanos)),
                new MessageReceiver(mailbox, nanos));
    }

    /** Creates and starts the components. They are later closed in the reverse order of their creation. */
    private CoreAwa assemble(NodeData stored, HealthSetup healthSetup) {
        NodeEnvironment env = createEnvironment();
        var opened = new NodeResources(env, stored, replacements);
        var running = new NodeRuntime(env, opened);
        running.start();
        var active = new ControllerSetup(env, opened, running);
        active.followSnapshots();
        NodeHealthParts health = healthSetup.connect(env, running);
        CoreAwa awa = createApi(env, opened, running, active, health);
        stored.startMode().abandoned().ifPresent(directory -> reportUntilJoined(env, awa, directory.problem()));
        beginWork(env, opened, running, active, health, awa);
        return awa;
    }

    private static void reportUntilJoined(NodeEnvironment env, CoreAwa awa, Problem problem) {
        LOG.warn("node={} {}; {}", env.name(), problem.message(), problem.remedy());
        awa.addProblemSource(() -> env.lifecycle().hasJoined() ? List.of() : List.of(problem));
    }

    private CoreAwa createApi(
            NodeEnvironment env,
            NodeResources opened,
            NodeRuntime running,
            ControllerSetup active,
            NodeHealthParts health) {
        SnapshotHolder snapshots = running.snapshots();
        StatusAssembler statusAssembler = running.status();
        Controllers controllers = active.controllers();
        NodeRequests requests = active.requests();
        LongSupplier nanos = active.context().nanos();
        var sources = new CoreCluster.Sources(
                snapshots,
                statusAssembler,
                new CoreKeyValue.Sources(snapshots, running.history(), running.watches(), nanos),
                new CoreLog.Sources(
                        snapshots,
                        new Backups(config.identity().cluster(), env.calls(), nanos),
                        () -> disk(running.writer().status()),
                        nanos),
                active.events(),
                active.settings(),
                active.resources().exec(),
                controllers.checks(),
                controllers.failover().jobs(),
                new CommandDispatcher.CommandContext(
                        statusAssembler::statusOfMembers,
                        () -> snapshots.latest().joined(),
                        running.records(),
                        requests,
                        controllers.checks(),
                        active.context()::clusterTime,
                        new CoreKeyOperations(
                                config.identity().cluster(),
                                keyRenewal(opened, requests, snapshots),
                                controllers.failover()),
                        active.alerts()::test));
        HostReport.answer(requests);
        return new CoreAwa(
                sources,
                active.commands(),
                controllers.failover(),
                controllers.monitoring(),
                health,
                requests,
                running.bus(),
                () -> new LocalState(
                        env.lifecycle().phase(snapshots.latest()),
                        snapshots.age(),
                        opened.keys().map(ClusterKeys::expiry),
                        opened.data().path()),
                env.lifecycle()::awaitsFirstJoin,
                env.plan().failFast(),
                env.closeSequence());
    }

    private void beginWork(
            NodeEnvironment env,
            NodeResources opened,
            NodeRuntime running,
            ControllerSetup active,
            NodeHealthParts health,
            CoreAwa awa) {
        Controllers controllers = active.controllers();
        DataDirectory data = opened.data();
        Channel channel = opened.channel();
        ManagementInterfaces managementInterfaces = running.interfaces();
        env.plan()
                .resource(TestHooks.class)
                .ifPresent(hooks -> hooks.attach(running.loop(), running::loopFailed, controllers.failover()));
        controllers.start(
                name -> markerDirectory(data, name),
                data.identity().starts(),
                new Wording(env.wording().style(), true));
        env.receiver().onExitNotice(secret -> controllers.processEnded(CrashNotifier.digestOf(secret)));
        env.closeSequence().add(managementInterfaces::closeBeforeStop);
        managementInterfaces.open(
                awa,
                config,
                env.plan(),
                opened.keys().map(present -> present::serverWithoutClientKey),
                active.alerts()::add);
        watchSharedSettings(running);
        active.alerts().start();
        // Wait for running jobs and leader tasks early in the shutdown, while they can still use all of the node's
        // components.
        env.closeSequence().add(controllers.failover()::finishWork);
        env.closeSequence().add(running::measureClockLag);
        env.closeSequence().add(data::announceClose);
        env.closeSequence().add(() -> HealthSetup.withdraw(health));
        env.closeSequence().add(env.lifecycle()::stopping); // added last, so it runs first
        if (config.network().isLoopback()) {
            LOG.info(
                    "node={} listens on {}, where other hosts cannot reach it; to allow that, set {}",
                    env.name(),
                    Node.address(config.network().bind(), channel.port()),
                    settingsForOtherHosts(opened.keys().isPresent(), running.hasDiscovery()));
        }
    }

    /**
     * Returns the settings that the user must change so that other hosts can reach this node, which listens on
     * loopback. If an embedded node has keys, only {@code awa.bind} must change, because such a node listens on
     * loopback only if {@code awa.bind} is set to a loopback address.
     */
    private static String settingsForOtherHosts(boolean hasKeys, boolean hasDiscovery) {
        if (hasKeys) {
            return "awa.bind to another address";
        }
        return hasDiscovery
                ? "awa.security.keystore or awa.discovery.keys=database"
                : "awa.bind and awa.security.keystore";
    }

    private void watchSharedSettings(NodeRuntime running) {
        var shared = new SharedSettings(config);
        var watch = basics.closeSequence()
                .add(new SharedSettingsWatch(
                        threads,
                        () -> running.snapshots().latest().settings(),
                        cluster -> running.interfaces().reconfigure(shared, cluster)));
        running.onSnapshot(watch::check);
        watch.check();
    }

    private Optional<KeyRenewal> keyRenewal(NodeResources opened, NodeRequests requests, SnapshotHolder snapshots) {
        Supplier<List<String>> nodes = () -> snapshots.latest().status().nodes().stream()
                .map(NodeStatus::name)
                .toList();
        if (config.start().discovery().keysInDatabase()) {
            return Optional.empty();
        }
        return opened.keys().map(present -> new KeyRenewal(present, requests, nodes));
    }

    /** Returns the directory for a stop supervisor's marker files. */
    private Path markerDirectory(DataDirectory data, String name) {
        return data.path()
                .map(directory -> directory.resolve("run").resolve(name))
                .orElseGet(() -> Path.of(
                        System.getProperty("java.io.tmpdir"),
                        "awa-" + name + "-" + data.identity().node()));
    }

    private static LogDisk disk(LogStats files) {
        return new LogDisk(
                files.snapshotIndex(),
                files.snapshotMillis() == 0
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(files.snapshotMillis())),
                files.snapshotBytes(),
                files.segments(),
                files.bytes(),
                files.failure());
    }
}
