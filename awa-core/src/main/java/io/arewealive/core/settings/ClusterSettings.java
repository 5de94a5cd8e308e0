package io.arewealive.core.settings;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.ConfigAssembly.Surroundings;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.Origins;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Cluster-wide settings, which are stored in the replicated log and are the same on all nodes. */
public final class ClusterSettings {

    private ClusterSettings() {}

    /**
     * Validates a new value for a cluster-wide setting. Returns the reason for rejecting the value; empty if the value
     * is valid.
     *
     * @param current the cluster-wide settings that are currently in the log
     * @param key the setting
     * @param value the new value; an empty string restores the default
     */
    public static Optional<String> refusal(Map<String, String> current, String key, String value) {
        Optional<KeySpec<?>> spec = Catalogue.find(key);
        if (spec.isEmpty()) {
            String message = Catalogue.describeUnknown(key);
            return Optional.of(new ConfigProblem(key, Origins.CLUSTER, message).toString());
        }
        if (!spec.get().clusterWide()) {
            return Optional.of(
                    key + " is a per-node setting; set it in the configuration file of the node and restart the node");
        }
        Map<String, String> next = new TreeMap<>(current);
        next.put(key, value);
        return problemsOf(next).stream().findFirst().map(ConfigProblem::toString);
    }

    /**
     * Returns a node's configuration with the cluster-wide settings applied. Unknown settings are ignored. If any value
     * is invalid for this version, all cluster-wide settings fall back to their defaults.
     */
    public static AwaConfig apply(AwaConfig own, Map<String, String> cluster) {
        Map<String, SettingValues.Value> texts = new TreeMap<>(own.texts().byKey());
        texts.entrySet().removeIf(entry -> isClusterWide(entry.getKey()));
        if (problemsOf(cluster).isEmpty()) {
            cluster.forEach((key, value) -> {
                if (isClusterWide(key) && !value.isEmpty()) {
                    texts.put(key, new SettingValues.Value(value, Origins.CLUSTER));
                }
            });
        }
        AwaConfig derived = assemble(texts, new ConfigProblems());
        return new AwaConfig(
                own.identity(),
                derived.start(),
                own.network(),
                own.security(),
                own.place(),
                derived.profile(),
                derived.liveness(),
                derived.votersMax(),
                new AwaConfig.Retention(
                        derived.retention().events(), own.retention().listenerQueue()),
                derived.texts(),
                own.warnings());
    }

    /**
     * Returns the settings for which the cluster's value differs from the value in this node's own configuration. Each
     * key is mapped to the effective value, which overrides the node's value.
     */
    public static Map<String, String> overridden(AwaConfig own, Map<String, String> cluster) {
        AwaConfig counts = apply(own, cluster);
        Map<String, String> overruled = new TreeMap<>();
        own.clusterSeed().forEach((key, text) -> {
            String value = counts.setting(key).orElse("");
            if (!Catalogue.find(key).filter(spec -> same(spec, text, value)).isPresent()) {
                overruled.put(key, value);
            }
        });
        return overruled;
    }

    /**
     * Returns the cluster-wide settings that are set in a node's own configuration, in canonical form, so that equal
     * values have the same text.
     */
    public static Map<String, String> explicit(AwaConfig own) {
        Map<String, String> values = new TreeMap<>(own.clusterSeed());
        values.replaceAll((key, text) -> Catalogue.find(key).orElseThrow().canonical(text));
        return values;
    }

    private static boolean same(KeySpec<?> spec, String one, String other) {
        try {
            return spec.canonical(one).equals(spec.canonical(other));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isClusterWide(String key) {
        return Catalogue.find(key).filter(KeySpec::clusterWide).isPresent();
    }

    private static List<ConfigProblem> problemsOf(Map<String, String> cluster) {
        Map<String, SettingValues.Value> texts = new TreeMap<>();
        cluster.forEach((key, value) -> {
            if (isClusterWide(key) && !value.isEmpty()) {
                texts.put(key, new SettingValues.Value(value, Origins.CLUSTER));
            }
        });
        var problems = new ConfigProblems();
        assemble(texts, problems);
        return problems.errors();
    }

    private static AwaConfig assemble(Map<String, SettingValues.Value> texts, ConfigProblems problems)
            throws ConfigException {
        return new ConfigAssembly(
                        new SettingValues(texts, problems),
                        new Surroundings(
                                true, () -> "", Path.of("").toAbsolutePath(), List.of(), true, setting -> true))
                .assemble();
    }
}
