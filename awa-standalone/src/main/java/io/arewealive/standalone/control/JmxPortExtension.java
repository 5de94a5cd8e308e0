package io.arewealive.standalone.control;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.InitException;
import io.arewealive.core.security.OwnName;
import io.arewealive.core.settings.types.KeystoreSettings;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.management.MBeanServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the JMX port of a standalone server, if one is configured. It exposes the MBean server in which {@code awa-jmx}
 * registers its beans.
 */
public final class JmxPortExtension implements NodeExtension {

    private static final Logger LOG = LoggerFactory.getLogger(JmxPortExtension.class);
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    /** For {@link java.util.ServiceLoader}. */
    public JmxPortExtension() {}

    /**
     * Returns the name of the extension that registers the MBeans, so that {@code awa.jmx.enabled=false} disables both
     * the MBeans and this port.
     */
    @Override
    public String name() {
        return "jmx";
    }

    @Override
    public AutoCloseable open(ExtensionContext context) {
        Optional<String> port = context.setting("awa.jmx.port");
        if (port.isEmpty()) {
            return () -> {};
        }
        var beans = context.resource(MBeanServer.class).orElseGet(ManagementFactory::getPlatformMBeanServer);
        String bind = context.setting("awa.jmx.bind").orElse("127.0.0.1");
        List<JmxUser> users = JmxUser.of(context);
        var settings =
                new RemotePort.Settings(Integer.parseInt(port.get()), bind, host(context, bind), keys(context), users);
        RemotePort opened = RemotePort.open(settings, beans);
        LOG.info(
                "node={} jmx listens at {}, clients connect to {}:{}, {}, users {}",
                context.awa().status().viewer(),
                settings,
                settings.host(),
                settings.port(),
                settings.keys().isPresent() ? "TLS" : "no TLS",
                users);
        return opened;
    }

    private static String host(ExtensionContext context, String bind) {
        return context.setting("awa.jmx.host").orElseGet(() -> {
            if (!WILDCARDS.contains(bind)) {
                return bind;
            }
            String dialled = context.setting("awa.node.host").orElse("");
            boolean loopback = dialled.isEmpty()
                    || dialled.equals("localhost")
                    || dialled.startsWith("127.")
                    || dialled.equals("::1");
            return loopback ? OwnName.ofThisMachine() : dialled;
        });
    }

    private static Optional<ClusterKeys> keys(ExtensionContext context) {
        return context.setting("awa.security.keystore").map(place -> {
            var keystore = KeystoreSettings.at(Path.of(place).toAbsolutePath());
            String password = context.setting("awa.security.keystore-password")
                    .or(keystore::password)
                    .orElse("");
            try {
                return ClusterKeys.open(keystore.file(), password, InstantSource.system());
            } catch (InitException e) {
                throw new StartException(Reason.INCOMPLETE, "awa.security.keystore: " + e.getMessage(), e);
            }
        });
    }
}
