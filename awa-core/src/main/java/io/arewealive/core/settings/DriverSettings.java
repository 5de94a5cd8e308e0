package io.arewealive.core.settings;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.settings.keys.DriverKeys;
import io.arewealive.core.settings.keys.Families;
import io.arewealive.core.settings.keys.ReadSettings;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.part.PartSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The configuration of one hook, which the code calls a driver.
 *
 * @param name the name of the hook
 * @param settings the hook's settings, indexed by the last part of their keys
 */
public record DriverSettings(String name, Map<String, String> settings) implements PartSettings {

    /** Copies the map. */
    public DriverSettings {
        settings = Map.copyOf(settings);
    }

    /** Returns the drivers of a validated configuration, ordered by name. */
    public static List<DriverSettings> of(AwaConfig config) {
        return of(config.texts().byKey());
    }

    private static List<DriverSettings> of(Map<String, SettingValues.Value> texts) {
        return Families.of(texts, DriverKeys.DRIVERS).entrySet().stream()
                .map(each -> new DriverSettings(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the leadership that the driver follows. */
    public String leadership() {
        return find("leadership").orElse(LeadershipStatus.MASTER);
    }

    @Override
    public String prefix() {
        return DriverKeys.DRIVERS + name + ".";
    }

    @Override
    public Optional<String> find(String key) {
        return settings.containsKey(key) || key.equals("settings")
                ? Optional.ofNullable(settings.get(key))
                : find("settings").map(ListText::pairs).flatMap(pairs -> Optional.ofNullable(pairs.get(key)));
    }

    /**
     * Creates the driver.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names the setting
     */
    public Driver create() {
        return create(this);
    }

    private static Driver create(PartSettings settings) {
        String kind = settings.require("kind");
        Map<String, ServiceLoader.Provider<DriverProvider>> providers =
                ServiceLoader.load(DriverProvider.class, DriverSettings.class.getClassLoader()).stream()
                        .collect(Collectors.toMap(
                                provider -> provider.get().kind(), provider -> provider, (a, b) -> a, TreeMap::new));
        if (!providers.containsKey(kind)) {
            throw new IllegalArgumentException("there is no driver of the kind \"" + kind
                    + "\"; the available kinds are " + String.join(", ", providers.keySet()) + " on this class path");
        }
        return providers.get(kind).get().create(settings);
    }

    /** Returns the names of the configured settings that are specific to the driver's kind. */
    private List<String> ofKind() {
        List<String> names = new ArrayList<>(settings.keySet());
        names.removeAll(List.of("kind", "leadership", "settings"));
        find("settings").map(ListText::pairs).ifPresent(pairs -> names.addAll(pairs.keySet()));
        return names;
    }

    /**
     * Returns true if this hook is a script and the system is Windows, which lacks the required shell. Such a hook is
     * not registered, because registering it would make this node a candidate in the hook's leader election.
     */
    public boolean isUnavailable() {
        return OperatingSystem.isWindows() && require("kind").equals("script");
    }

    /**
     * Validates the drivers by creating them. A failure is reported as an error on the driver's {@code kind} setting,
     * and each setting that the driver ignores causes a warning.
     */
    static void check(SettingValues values) {
        // Skip the validation if there are already errors, so that an invalid value is not reported twice.
        boolean isValid = values.problems().errors().isEmpty();
        for (DriverSettings driver : isValid ? of(values.texts()) : List.<DriverSettings>of()) {
            try {
                var read = new ReadSettings(driver);
                create(read);
                if (driver.isUnavailable()) {
                    String key = driver.prefix() + "kind";
                    values.problems()
                            .warn(
                                    key,
                                    values.origin(key),
                                    "has no effect: " + OperatingSystem.needsLinux("script hooks"));
                }
                read.warnAboutUnread(driver.ofKind(), "a driver of the kind " + driver.require("kind"), values);
            } catch (IllegalArgumentException e) {
                String key = driver.prefix() + "kind";
                values.problems().error(key, values.origin(key), String.valueOf(e.getMessage()));
            }
        }
    }
}
