package io.arewealive.core.settings.keys;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Groups the settings of a family, such as {@code awa.services.NAME.url}, by {@code NAME}. */
public final class Families {

    private Families() {}

    /** Returns the settings below a prefix, indexed first by {@code NAME} and then by the last part of the key. */
    public static SortedMap<String, Map<String, String>> of(Map<String, SettingValues.Value> texts, String prefix) {
        SortedMap<String, Map<String, String>> byName = new TreeMap<>();
        texts.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                int end = key.lastIndexOf('.');
                byName.computeIfAbsent(key.substring(prefix.length(), end), name -> new TreeMap<>())
                        .put(key.substring(end + 1), value.text());
            }
        });
        return Collections.unmodifiableSortedMap(byName);
    }
}
