package io.arewealive.jmx;

import io.arewealive.jmx.bean.Beans;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import java.lang.management.ManagementFactory;
import javax.management.MBeanServer;

/**
 * Exposes an instance as MBeans in the MBean server that the application provides, or otherwise in the platform MBean server. Opens no
 * port. Disabled by {@code awa.jmx.enabled=false}.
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
     * @throws IllegalStateException if another instance has registered the same names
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
        return Beans.open(context.awa(), server, nodeBeans, work -> context.thread(thread, work));
    }
}
