package io.arewealive.core.settings;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.settings.keys.ExecKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * This node's settings for failover packages.
 *
 * @param scripts the directory of the control scripts, each of which has the name of its package
 * @param networks the networks from which this node may be assigned virtual IP addresses
 * @param fenceFile the file that specifies the fence agent of each node
 * @param watchdog the watchdog device, for packages that request a watchdog
 */
public record PackageSettings(
        Optional<Path> scripts,
        List<IpPrefix> networks,
        Optional<Path> fenceFile,
        Path watchdog,
        Duration watchdogTimeout) {

    /** Returns the settings of a validated configuration. */
    public static PackageSettings of(AwaConfig config) {
        return new PackageSettings(
                path(config, ExecKeys.PACKAGES),
                IpPrefix.list(config.setting(ExecKeys.NETWORKS.name()).orElse("")),
                path(config, ExecKeys.FENCE),
                path(config, ExecKeys.WATCHDOG).orElse(Path.of(ExecKeys.DEFAULT_WATCHDOG)),
                new SettingValues(config.texts().byKey(), new ConfigProblems()).get(ExecKeys.WATCHDOG_TIMEOUT));
    }

    /** Returns whether this node can run any package. */
    public boolean isEnabled() {
        return scripts.isPresent() || !networks.isEmpty();
    }

    private static Optional<Path> path(AwaConfig config, KeySpec<Path> key) {
        return config.setting(key.name()).map(Path::of);
    }
}
