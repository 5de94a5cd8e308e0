package io.arewealive.core.settings.sources;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The settings of one source.
 *
 * @param texts the values of each key; more than one if the source repeats the key
 * @param origins returns the position of a key in the source, such as {@code awa.properties:3}
 * @param file the path of the source, if it is a configuration file
 * @param variables resolves the variables that the source itself defines, such as the application's own keys
 */
record SettingsLayer(
        Map<String, List<String>> texts,
        UnaryOperator<String> origins,
        Optional<Path> file,
        Function<String, Optional<String>> variables) {

    SettingsLayer(Map<String, List<String>> texts, UnaryOperator<String> origins, Optional<Path> file) {
        this(texts, origins, file, name -> Optional.empty());
    }

    static SettingsLayer of(Map<String, String> texts, UnaryOperator<String> origins) {
        Map<String, List<String>> all = new TreeMap<>();
        texts.forEach((key, text) -> all.put(key, List.of(text)));
        return new SettingsLayer(all, origins, Optional.empty());
    }

    /** Returns the value of a variable in the first layer that defines the variable. */
    static Optional<String> variable(List<SettingsLayer> layers, String name) {
        for (SettingsLayer layer : layers) {
            Optional<String> value = layer.variables().apply(name);
            if (value.isPresent()) {
                return value;
            }
        }
        return Optional.empty();
    }

    SettingsLayer withVariables(Function<String, Optional<String>> lookup) {
        return new SettingsLayer(texts, origins, file, lookup);
    }

    Set<String> keys() {
        return texts.keySet();
    }

    boolean has(String key) {
        return texts.containsKey(key);
    }

    /** Returns the value before variable substitution; an empty string if the key is not set. */
    String raw(String key) {
        return texts.getOrDefault(key, List.of("")).get(0);
    }

    String origin(String key) {
        return origins.apply(key);
    }

    /** Returns whether the source sets the key more than once. */
    boolean isRepeated(String key) {
        return texts.getOrDefault(key, List.of()).size() > 1;
    }
}
