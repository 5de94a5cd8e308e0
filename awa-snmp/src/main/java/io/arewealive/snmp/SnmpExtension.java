package io.arewealive.snmp;

import io.arewealive.config.ConfigProblem;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ExtensionSettings;
import io.arewealive.spi.NodeExtension;
import java.util.List;

/**
 * Exposes a node through SNMP, and sends notifications (traps) for its events. Add awa-snmp to the class path, and enable the agent:
 *
 * <pre>{@code
 * builder.set("awa.snmp.enabled", "true")
 *         .set("awa.snmp.users.monitor.auth-password", "${env:SNMP_AUTH_PASSWORD}")
 *         .set("awa.snmp.users.monitor.priv-password", "${env:SNMP_PRIV_PASSWORD}");
 * }</pre>
 */
public final class SnmpExtension implements NodeExtension {

    /** Called by {@link java.util.ServiceLoader}. */
    public SnmpExtension() {}

    @Override
    public String name() {
        return "snmp";
    }

    /**
     * Returns true, so that the agent stays open while the node stops. Jobs and packages can fail during that time, and
     * the last node of a cluster must still report those failures.
     */
    @Override
    public boolean staysOpenWhileStopping() {
        return true;
    }

    @Override
    public List<ConfigProblem> check(ExtensionSettings settings) {
        return isEnabled(settings) ? SettingsReader.problems(settings) : List.of();
    }

    /**
     * Opens the agent.
     *
     * @throws io.arewealive.config.ConfigException if the settings are invalid
     * @throws io.arewealive.StartException if SNMP4J is too old, or if the launcher's agent cannot use its port. In an
     *     embedded node, the agent waits for the port instead
     */
    @Override
    public AutoCloseable open(ExtensionContext context) {
        if (!isEnabled(context)) {
            return () -> {};
        }
        Snmp4jVersion.requireAgent();
        return AgentView.open(context, SettingsReader.read(context));
    }

    private static boolean isEnabled(ExtensionSettings settings) {
        return settings.setting("awa.snmp.enabled").orElse("").equalsIgnoreCase("true");
    }
}
