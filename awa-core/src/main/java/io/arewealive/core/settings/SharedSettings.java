package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.security.SecretCipher;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.internal.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Management interface settings that can be set for all nodes at once. A shared value is stored in the replicated log,
 * encrypted if it is secret, and overrides each node's own value. If the cluster has no value for a shared setting,
 * each node uses its own value. In contrast, {@link ClusterSettings} are always the same on all nodes.
 */
public final class SharedSettings {

    /**
     * Matches the keys that can be shared. Paths are excluded, because each node decides for itself where it writes.
     */
    private static final Pattern KEYS = Pattern.compile("awa\\.snmp\\..*|awa\\.backup\\.(interval|keep)");

    private static final String SNMP_BIND = "awa.snmp.bind";
    private static final Pattern ADDRESS_OF_EVERY_HOST =
            Pattern.compile("0\\.0\\.0\\.0|127(\\.\\d{1,3}){3}|localhost|::1?|\\[::1?]");

    private final AwaConfig own;
    private final Optional<SecretCipher> cipher;

    /** Creates the shared settings of the node with this configuration. */
    public SharedSettings(AwaConfig own) {
        this.own = own;
        this.cipher = own.security()
                .password()
                .filter(password -> !password.isEmpty())
                .map(SecretCipher::new);
    }

    /** Returns the cipher for secrets that are stored in the cluster; empty if the cluster has no keys. */
    public Optional<SecretCipher> cipher() {
        return cipher;
    }

    /** Returns whether a setting, or a family of settings, can be set for all nodes. */
    public static boolean isShared(String key) {
        return KEYS.matcher(key).matches() && Catalogue.find(key).isPresent();
    }

    /**
     * Validates a new value for a shared setting. Returns the reason for rejecting the value; empty if the value is
     * valid. An empty value removes the setting from the cluster.
     */
    public Optional<String> refusal(String key, String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (Catalogue.isSecret(key) && cipher.isEmpty()) {
            return Optional.of(
                    key
                            + " is secret, and the cluster has no keys to encrypt it with; set it in the configuration file of each node");
        }
        if (key.equals(SNMP_BIND) && !ADDRESS_OF_EVERY_HOST.matcher(value).matches()) {
            return Optional.of(
                    key + ": not every host has the address " + Printable.of(value)
                            + "; use 0.0.0.0, :: or a loopback address for all nodes, or set it in the configuration file of each node");
        }
        return problem(key, value).map(ConfigProblem::toString);
    }

    private static Optional<ConfigProblem> problem(String key, String value) {
        var problems = new ConfigProblems();
        new SettingValues(
                        Map.of(key, new SettingValues.Value(value, Origins.CLUSTER, Catalogue.isSecret(key))), problems)
                .checkAll();
        return problems.errors().stream().findFirst();
    }

    /**
     * Returns the form in which a valid value is stored in the log: encrypted if the setting is secret, otherwise
     * unchanged.
     */
    public String stored(String key, String value) {
        return value.isEmpty() || !Catalogue.isSecret(key)
                ? value
                : cipher.orElseThrow().encrypt(key, value);
    }

    /**
     * Returns the node's configuration with the cluster's shared settings applied. Settings that have {@link #problems}
     * are skipped.
     */
    public AwaConfig apply(Map<String, String> cluster) {
        AwaConfig config = own;
        for (Map.Entry<String, String> setting : select(cluster).entrySet()) {
            Optional<String> value = usable(setting.getKey(), setting.getValue());
            if (value.isPresent()) {
                config = config.with(setting.getKey(), new SettingValues.Value(value.get(), Origins.CLUSTER));
            }
        }
        return config;
    }

    /** Returns a problem for each of the cluster's shared settings that this node cannot decrypt or parse. */
    public List<ConfigProblem> problems(Map<String, String> cluster) {
        return select(cluster).entrySet().stream()
                .filter(setting -> usable(setting.getKey(), setting.getValue()).isEmpty())
                .map(setting -> new ConfigProblem(
                        setting.getKey(),
                        Origins.CLUSTER,
                        "was encrypted with other keys, or is invalid for this version"))
                .toList();
    }

    private Optional<String> usable(String key, String stored) {
        Optional<String> value =
                Catalogue.isSecret(key) ? cipher.flatMap(present -> present.decrypt(key, stored)) : Optional.of(stored);
        return value.filter(text -> problem(key, text).isEmpty());
    }

    /** Returns the shared settings among the settings in the log. */
    public static Map<String, String> select(Map<String, String> cluster) {
        Map<String, String> shared = new TreeMap<>(cluster);
        shared.keySet().removeIf(key -> !isShared(key));
        return shared;
    }
}
