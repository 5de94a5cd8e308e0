package io.arewealive.core.network;

import io.arewealive.core.base.thread.AsyncLogger;
import java.util.ArrayList;
import java.util.List;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jgroups.JChannel;
import org.jgroups.jmx.JmxConfigurator;
import org.jgroups.stack.Protocol;

/**
 * Registers the MBeans of JGroups, one for the channel and one for each protocol, for the diagnosis of network
 * problems. Their names follow the pattern of the AWA MBeans, but in a separate domain, so several nodes in one JVM do
 * not conflict. Not thread-safe; guarded by its owner.
 */
final class ProtocolBeans implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(ProtocolBeans.class);
    private static final String DOMAIN = "io.arewealive.jgroups";

    private final MBeanServer server;
    private final String instance;
    private final List<ObjectName> registered = new ArrayList<>();

    ProtocolBeans(MBeanServer server, String cluster, String node) {
        this.server = server;
        this.instance = ",cluster=" + cluster + ",node=" + node;
    }

    /** Registers the MBeans of this stack in place of the previous ones. A failed registration is only logged. */
    void registerAll(JChannel channel) {
        close();
        register("type=Channel" + instance, channel);
        for (Protocol protocol : channel.getProtocolStack().getProtocols()) {
            register("type=Protocol" + instance + ",name=" + protocol.getName(), protocol);
        }
    }

    @Override
    public void close() {
        registered.forEach(this::unregister);
        registered.clear();
    }

    private void register(String keys, Object part) {
        try {
            var name = ObjectName.getInstance(DOMAIN + ":" + keys);
            server.registerMBean(
                    part instanceof Protocol protocol
                            ? JmxConfigurator.wrap(protocol)
                            : JmxConfigurator.wrap((JChannel) part),
                    name);
            registered.add(name);
        } catch (JMException e) {
            LOG.warn("cannot register the JGroups MBean {}: {}", keys, e.toString());
        }
    }

    private void unregister(ObjectName name) {
        try {
            server.unregisterMBean(name);
        } catch (InstanceNotFoundException e) {
            // The application has already unregistered it.
        } catch (JMException e) {
            LOG.warn("cannot unregister the JGroups MBean {}: {}", name, e.toString());
        }
    }
}
