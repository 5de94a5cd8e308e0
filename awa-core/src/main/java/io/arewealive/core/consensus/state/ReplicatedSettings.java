package io.arewealive.core.consensus.state;

import io.arewealive.core.base.values.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cluster-wide settings on which the replicated state depends. Every node must interpret them in the same way,
 * whatever its own configuration contains. Values are validated before they enter the log; a value that cannot be
 * parsed counts as the default.
 *
 * @param values all settings that are not the default, as they were set, sorted by key
 * @param changesKept how many changes of the node table are stored
 * @param kvMaxBytes maximum size of the key-value store
 * @param notifyHold how long a node must be lost before this causes an alert
 * @param minInstances how many nodes must be running
 */
public record ReplicatedSettings(
        Map<String, String> values, int changesKept, long kvMaxBytes, Duration notifyHold, int minInstances) {

    public static final String CHANGES_KEEP = "awa.changes.keep";
    public static final String CHANGES_KEEP_DEFAULT = "10000";
    public static final String KV_BYTES = "awa.kv.max-bytes";
    public static final String KV_BYTES_DEFAULT = "16MiB";
    public static final String NOTIFY_HOLD = "awa.notify.hold";
    public static final String NOTIFY_HOLD_DEFAULT = "5s";

    public static final String MIN_INSTANCES = "awa.min-instances";
    public static final String MIN_INSTANCES_DEFAULT = "0";

    public static final ReplicatedSettings DEFAULTS = of(Map.of());

    /** Interprets the settings. */
    public static ReplicatedSettings of(Map<String, String> texts) {
        return new ReplicatedSettings(
                Collections.unmodifiableMap(new TreeMap<>(texts)),
                read(texts, CHANGES_KEEP, CHANGES_KEEP_DEFAULT, Integer::parseInt),
                read(texts, KV_BYTES, KV_BYTES_DEFAULT, Units::size),
                read(texts, NOTIFY_HOLD, NOTIFY_HOLD_DEFAULT, Units::duration),
                read(texts, MIN_INSTANCES, MIN_INSTANCES_DEFAULT, Integer::parseInt));
    }

    private static <T> T read(Map<String, String> texts, String key, String defaultValue, Reader<T> reader) {
        String text = texts.getOrDefault(key, defaultValue);
        try {
            return reader.read(text);
        } catch (IllegalArgumentException e) {
            return reader.read(defaultValue);
        }
    }

    private interface Reader<T> {
        T read(String text);
    }
}
