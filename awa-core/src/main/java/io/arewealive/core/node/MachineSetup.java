package io.arewealive.core.node;

import io.arewealive.core.consensus.bootstrap.BootstrapMembers;
import io.arewealive.core.consensus.machine.context.DiscoverySetup;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.failover.lease.CpuLimit;
import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.core.node.api.Version;
import io.arewealive.core.node.settings.LeaseTimes;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.core.settings.DiscoverySettings;
import io.arewealive.core.settings.DriverSettings;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.spi.RemedyStyle;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Derives the setup of the node's state machine from the configuration.
 *
 * @param security how the connections are protected, as the status shows it
 * @param hasHostChannel whether the node uses a channel of the application, which reports no connections
 * @param hasInProcessDatabase tells whether the discovery table is in a database that runs inside this process
 */
record MachineSetup(
        AwaConfig config,
        String security,
        boolean hasHostChannel,
        BooleanSupplier hasInProcessDatabase,
        RemedyStyle remedyStyle) {

    /** Returns the node table entry that this node announces. */
    Node self(NodeId id, int port) {
        var identity = config.identity();
        return new Node(
                id,
                identity.name(),
                identity.host(),
                identity.port().orElse(port),
                identity.lifetime(),
                identity.votes(),
                identity.witness(),
                true,
                false);
    }

    /**
     * Returns the setup of the state machine.
     *
     * @param mayBootstrap whether this node may form a cluster together with the other nodes in {@code awa.join}
     * @param hasReceivers tells whether this node currently has an alert receiver
     */
    NodeSetup setup(Node self, DataDirectory data, boolean mayBootstrap, BooleanSupplier hasReceivers) {
        return new NodeSetup(
                self,
                config.setting("awa.node.zone"),
                config.identity().cluster(),
                Version.text(),
                data.path()
                        .map(path -> path.toAbsolutePath().normalize().toString())
                        .orElse(""),
                security,
                remedyStyle,
                data.identity().starts(),
                config.start().join().stream().map(HostPort::toString).toList(),
                new NodeSetup.JoinOptions(
                        config.start().replace(),
                        mayBootstrap ? bootstrapMembers(data) : Optional.empty(),
                        config.start().first() ? Optional.of(firstWait()) : Optional.empty(),
                        discovery(data, hasReceivers)),
                config.clusterSeed(),
                new NodeSetup.Snapshots(
                        config.place().snapshots().entries(),
                        Math.min(
                                config.place().snapshots().bytes(),
                                HeapCheck.ofProcess().maxLogBytes())),
                HeapCheck.ofProcess().maxStoreBytes(),
                Controllers.runsPackages(config),
                EngineTimings.tuning(config, Map.of()),
                settings -> EngineTimings.tuning(
                        ClusterSettings.apply(config, settings), ClusterSettings.overridden(config, settings)));
    }

    /** Returns what this node needs from the quorum if it has no database. */
    QuorumNeed quorumNeed(boolean isLauncher) {
        boolean hasOwnWork = Controllers.runsPackages(config)
                || (isLauncher
                        && !(DriverSettings.of(config).isEmpty()
                                && ServiceSettings.of(config).isEmpty()));
        if (hasOwnWork) {
            return QuorumNeed.OWN_WORK;
        }
        return isLauncher ? QuorumNeed.NONE : QuorumNeed.APPLICATION;
    }

    private Optional<DiscoverySetup> discovery(DataDirectory data, BooleanSupplier hasReceivers) {
        return Optional.of(config.start().discovery())
                .filter(DiscoverySettings::database)
                .map(own -> new DiscoverySetup(
                        own.quorum(),
                        own.recover(),
                        this::discoveryTimeout,
                        hasReceivers,
                        hasInProcessDatabase,
                        data.stateFiles().lineage()));
    }

    /**
     * Returns the discovery timeout under the given cluster-wide settings.
     *
     * <p>If there are no cluster-wide settings, returns the longer of the cluster's timeout and the timeout in this
     * node's configuration. The timeout must cover several lease durations, and this node may then be using
     * {@linkplain LeaseTimes the lease duration from its own configuration}.
     */
    private Duration discoveryTimeout(Map<String, String> settings) {
        Duration agreed =
                ClusterSettings.apply(config, settings).start().discovery().timeout();
        return settings.isEmpty()
                ? Collections.max(List.of(agreed, config.start().discovery().timeout()))
                : agreed;
    }

    LeaseChoice.Setup leaseChoice(CpuLimit cpuLimit) {
        return LeaseChoice.Setup.of(new LeaseTimes(config)::leavesChoice, cpuLimit::cores);
    }

    private NodeSetup.FirstWait firstWait() {
        if (hasHostChannel) {
            return new NodeSetup.FirstWait(timing().firstMessage(), timing().firstMessage());
        }
        if (config.usesAnyPort()) {
            return new NodeSetup.FirstWait(
                    Duration.ZERO, Duration.ZERO); // do not wait: no existing cluster knows a newly chosen port
        }
        return new NodeSetup.FirstWait(timing().firstConnection(), timing().firstMessage());
    }

    private Optional<BootstrapMembers> bootstrapMembers(DataDirectory data) {
        if (!config.start().bootstrapsTogether() || data.identity().clusterId().isPresent()) {
            return Optional.empty();
        }
        BootstrapPromise promise =
                data.stateFiles().promise().map(BootstrapPromise::decode).orElse(BootstrapPromise.NONE);
        return Optional.of(new BootstrapMembers(
                config.start().join().stream().map(HostPort::toString).toList(),
                config.start().discovery().expectedInstances(),
                promise));
    }

    /** Returns the time limits of the transport. */
    ChannelTiming timing() {
        return ChannelTiming.of(config.profile().name().toLowerCase(Locale.ROOT));
    }
}
