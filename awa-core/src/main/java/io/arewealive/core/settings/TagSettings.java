package io.arewealive.core.settings;

import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.settings.keys.SettingValues;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the tags of a node from the settings {@code awa.node.tags.NAME}. */
final class TagSettings {
    private static final String PREFIX = "awa.node.tags.";

    private TagSettings() {}

    static SortedMap<String, String> of(Map<String, SettingValues.Value> texts) {
        SortedMap<String, String> tags = new TreeMap<>();
        texts.forEach((key, value) -> {
            if (key.startsWith(PREFIX)) {
                tags.put(key.substring(PREFIX.length()), value.text());
            }
        });
        return tags;
    }

    /** Reports the first tag beyond the limit. */
    static void check(SettingValues values) {
        Set<String> names = of(values.texts()).keySet();
        names.stream()
                .skip(NodeDescription.MAX_TAGS)
                .findFirst()
                .ifPresent(name -> values.problems()
                        .error(
                                PREFIX + name,
                                values.origin(PREFIX + name),
                                "a node can have " + NodeDescription.MAX_TAGS + " tags, but " + names.size()
                                        + " are set; remove some"));
    }
}
