package io.arewealive.jmx;

import io.arewealive.StartException;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import java.lang.management.ManagementFactory;
import javax.management.InstanceAlreadyExistsException;
import javax.management.MBeanServer;

/**
 * Exposes a node as MBeans. The extension is active as soon as awa-jmx is on the class path, unless {@code awa.jmx.enabled} is false. It
 * opens no port.
 *
 * <p>The MBeans are registered in the platform MBean server, where JMX clients such as JConsole find them under {@code io.arewealive}. To
 * use another MBean server, pass it to the builder:
 *
 * <pre>{@code
 * Awa awa = Awa.builder().first().resource(MBeanServer.class, mbeanServer).start();
 * }</pre>
 */
public final class JmxExtension implements NodeExtension {

    /** Called by {@link java.util.ServiceLoader}. */
    public JmxExtension() {}

    @Override
    public String name() {
        return "jmx";
    }

    @Override
    public boolean canOpenLate() {
        return true;
    }

    /**
     * Registers the MBeans.
     *
     * @throws IllegalStateException if this node is not embedded, and another instance has registered the same names
     * @throws StartException if this node is embedded, and another instance has registered the same names. The node
     *     then waits until the names are free
     */
    @Override
    public AutoCloseable open(ExtensionContext context) {
        boolean enabled = !context.setting("awa.jmx.enabled").orElse("").equalsIgnoreCase("false");
        if (!enabled) {
            return () -> {};
        }
        var server = context.resource(MBeanServer.class).orElseGet(ManagementFactory::getPlatformMBeanServer);
        int nodeBeans =
                context.setting("awa.jmx.node-beans").map(Integer::parseInt).orElse(Beans.MAX_NODE_BEANS);
        String thread = "awa-jmx-" + context.awa().status().viewer();
        try {
            return Beans.open(context.awa(), server, nodeBeans, work -> context.thread(thread, work));
        } catch (IllegalStateException e) {
            if (context.isEmbedded() && e.getCause() instanceof InstanceAlreadyExistsException) {
                throw new StartException(StartException.Reason.IN_USE, String.valueOf(e.getMessage()), e);
            }
            throw e;
        }
    }
}
