package io.arewealive.snmp;

import io.arewealive.config.ConfigProblem;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ExtensionSettings;
import io.arewealive.spi.NodeExtension;
import java.util.List;

/** Exposes an instance through SNMP, and sends notifications about its events. Enabled by {@code awa.snmp.enabled=true}. */
public final class SnmpExtension implements NodeExtension {

    /** Called by {@link java.util.ServiceLoader}. */
    public SnmpExtension() {}

    @Override
    public String name() {
        return "snmp";
    }

    /** Returns true: the last node must report the jobs and packages that fail while it stops. */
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
     * @throws io.arewealive.StartException if SNMP4J is too old; in the launcher also if the agent cannot use its port; that of an embedded instance waits for it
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
