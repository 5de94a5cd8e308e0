package io.arewealive.core.settings.sources;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.ListText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The content of one source in the host application's Commons Configuration. Converts this content into settings.
 *
 * @param name the name of the source in messages, such as {@code XMLConfiguration}
 * @param values the values of the keys that are {@linkplain #isForAwa meant for AWA}, indexed by the key as written in
 *     the source
 * @param otherKeys the application's own keys
 */
record HostSource(String name, Map<String, List<String>> values, List<String> otherKeys) {

    /**
     * Matches an escaped dot ({@code awa..cluster}), the start of an attribute ({@code awa[@cluster]}), and the
     * separators of XPath.
     */
    private static final Pattern SEPARATOR = Pattern.compile("\\.\\.|\\[@|/@?");

    /** Matches the attributes that belong to XML itself, such as {@code xml:space} and {@code xmlns}. */
    private static final Pattern XML_ATTRIBUTE = Pattern.compile("@xml(:|ns)");

    /** Returns whether a key of the source is a setting, or a misspelled setting. */
    static boolean isForAwa(String written) {
        if (isEnvironmentVariable(written)) {
            return true;
        }
        String key = dotted(written);
        return key.startsWith(Catalogue.PREFIX)
                && !Catalogue.isScriptProperty(key)
                && !XML_ATTRIBUTE.matcher(written).find();
    }

    /** Returns the settings whose keys have the form {@code AWA_NODE_NAME}. */
    SettingsLayer environmentVariables(ConfigProblems problems) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((written, all) -> {
            if (isEnvironmentVariable(written)) {
                String key = Catalogue.keyOfVariable(written).orElse(written);
                texts.put(written, text(key, origin(written), all, problems));
            }
        });
        return new EnvironmentSettings(texts, this::origin, problems).read();
    }

    /**
     * Returns the settings whose keys have the form {@code awa.node.name}. The notations of hierarchical
     * configurations, such as {@code awa/node/name} and {@code awa.node[@name]}, are converted to that form.
     */
    SettingsLayer dottedKeys(ConfigProblems problems) {
        Map<String, List<String>> byKey = new TreeMap<>();
        Map<String, String> origins = new TreeMap<>();
        values.forEach((written, all) -> {
            if (!isEnvironmentVariable(written)) {
                String key = dotted(written);
                byKey.computeIfAbsent(key, any -> new ArrayList<>()).addAll(all);
                origins.put(key, key.equals(written) ? name : origin(written));
            }
        });
        // Drop unknown keys that have no value. An XML element without children, such as <snmp/>, appears as such a
        // key.
        byKey.entrySet()
                .removeIf(each -> Catalogue.find(each.getKey()).isEmpty()
                        && each.getValue().stream().allMatch(String::isBlank));
        Map<String, String> texts = new TreeMap<>();
        byKey.forEach((key, all) -> texts.put(key, text(key, origins.getOrDefault(key, name), all, problems)));
        return SettingsLayer.of(texts, key -> origins.getOrDefault(key, name));
    }

    /**
     * Returns one of the application's own keys that would be a setting if it had the prefix {@code awa.}; empty if
     * there is no such key.
     */
    Optional<String> settingWithoutPrefix() {
        return otherKeys.stream()
                .map(HostSource::dotted)
                .filter(key -> Catalogue.find(Catalogue.PREFIX + key).isPresent())
                .findFirst();
    }

    /**
     * Returns the values of a key as a single string. Multiple values are joined for a list setting.
     *
     * <p>For any other setting, multiple values are an error. A list delimiter may have split a password or a command
     * into these values. Joining the values again would not restore the spaces around the delimiter.
     */
    private static String text(String key, String origin, List<String> all, ConfigProblems problems) {
        if (all.size() > 1 && Catalogue.find(key).isPresent()) {
            if (Catalogue.isList(key)) {
                return ListText.join(all);
            }
            problems.error(
                    key,
                    origin,
                    "has " + all.size() + " values, but is not a list; keep one value, or escape the list delimiter");
        }
        return all.isEmpty() ? "" : all.get(0);
    }

    private String origin(String written) {
        return name + " key " + written;
    }

    private static boolean isEnvironmentVariable(String written) {
        return written.startsWith(Catalogue.VARIABLE_PREFIX);
    }

    private static String dotted(String written) {
        return SEPARATOR.matcher(written).replaceAll(".").replace("]", "");
    }
}
