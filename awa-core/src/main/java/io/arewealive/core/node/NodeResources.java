package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.network.Channel;
import io.arewealive.core.network.HostChannels;
import io.arewealive.core.network.JGroupsChannel;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.node.NodeId;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import javax.management.MBeanServer;

/** Opens the keys and the channel of a node. */
final class NodeResources {

    private final NodeEnvironment env;
    private final AwaConfig config;
    private final Threads threads;
    private final NodeData stored;
    private final DataDirectory data;
    private final Optional<ClusterKeys> keys;
    private final MachineSetup machineSetup;
    private final Channel channel;

    /** Lets tests replace the transport, and access the channel and the disks. */
    record Replacements(
            UnaryOperator<ChannelOptions> channelOptions,
            BiConsumer<NodeId, JGroupsChannel> onChannel,
            UnaryOperator<Disk> disks) {}

    NodeResources(NodeEnvironment env, NodeData stored, Replacements replacements) {
        this.env = env;
        this.config = env.config();
        this.threads = env.threads();
        this.stored = stored;
        this.data = stored.directory();
        this.keys = stored.openKeys();
        this.machineSetup = new MachineSetup(
                config,
                stored.security(),
                HostChannels.of(env.plan()).isPresent(),
                () -> stored.storage()
                        .discoveryTable()
                        .filter(DiscoveryTable::isInProcess)
                        .isPresent(),
                env.wording().style());
        StartMode startMode = stored.startMode();
        try {
            this.channel = new PortSelection(config, data.path()).open(listen -> openChannel(listen, replacements));
        } catch (StartException e) {
            throw startMode.withPreviousAddress(e);
        }
        startMode.storeSettings(channel.port());
    }

    NodeData stored() {
        return stored;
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

    Channel channel() {
        return channel;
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
                        .map(host -> new ChannelOptions.Advertised(
                                host, port.orElse(0), stored.startMode().previousAddress())),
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
