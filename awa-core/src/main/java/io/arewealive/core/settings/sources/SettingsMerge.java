package io.arewealive.core.settings.sources;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.Origins;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Merges the settings layers and substitutes variables. The first layer has the highest precedence. */
public final class SettingsMerge {

    private final List<SettingsLayer> layers;
    private final Variables variables;
    private final ConfigProblems problems;

    public SettingsMerge(List<SettingsLayer> layers, Sources sources, ConfigProblems problems) {
        this.layers = List.copyOf(layers);
        this.problems = problems;
        this.variables = new Variables(sources, this::variable);
    }

    /** Returns the values of all known settings that are set. An empty value restores the default. */
    public SettingValues values() {
        Set<String> keys = new TreeSet<>();
        layers.forEach(layer -> keys.addAll(layer.keys()));
        Map<String, SettingValues.Value> texts = new TreeMap<>();
        for (String key : keys) {
            if (Catalogue.find(key).isPresent()) {
                String origin = origin(key);
                resolved(key, origin)
                        .filter(text -> !text.isEmpty())
                        .map(text -> Catalogue.normalize(key, text))
                        .ifPresent(text -> texts.put(key, new SettingValues.Value(text, origin, mayBeSecret(key))));
            }
        }
        new SecretLeaks(problems).removeLeaks(texts);
        return new SettingValues(texts, problems);
    }

    /**
     * Returns true if a value may be a secret. A value that contains a variable may include a secret from a file or the
     * environment, even if the setting itself is not secret.
     */
    private boolean mayBeSecret(String key) {
        return Catalogue.isSecret(key) || References.isIn(raw(key).orElse(""));
    }

    /**
     * Adds to {@code files} each file that contains the value of a secret setting. A file is added even if another
     * layer overrides that value.
     */
    public void noteFilesWithSecrets(SecretFiles files, Path workingDirectory) {
        for (SettingsLayer layer : layers) {
            layer.keys().stream().filter(Catalogue::isSecret).forEach(key -> {
                String text = layer.raw(key);
                References.files(text, workingDirectory).forEach(file -> files.add(key, layer.origin(key), file));
                if (!text.isBlank() && !References.isIn(text)) {
                    layer.file().ifPresent(file -> files.add(key, layer.origin(key), file));
                }
            });
        }
    }

    /**
     * Returns the value of one setting, regardless of all others; empty if it is not set or its variables cannot be
     * resolved.
     */
    public Optional<String> only(String key) {
        return resolved(key, origin(key)).filter(text -> !text.isEmpty()).map(text -> Catalogue.normalize(key, text));
    }

    private Optional<String> resolved(String key, String origin) {
        try {
            return Optional.of(variables.replace(References.unquoted(raw(key).orElse("")), Catalogue.isSecret(key)));
        } catch (IllegalArgumentException e) {
            problems.error(key, origin, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Returns the value of {@code ${name}}: a setting, or otherwise a variable of the application's configuration. */
    private Optional<String> variable(String name) {
        return raw(name).or(() -> SettingsLayer.variable(layers, name));
    }

    private Optional<String> raw(String key) {
        return top(key).map(layer -> layer.raw(key))
                .or(() -> Catalogue.find(key).flatMap(KeySpec::defaultText));
    }

    private String origin(String key) {
        return top(key).map(layer -> layer.origin(key)).orElse(Origins.DEFAULT);
    }

    private Optional<SettingsLayer> top(String key) {
        return layers.stream().filter(layer -> layer.has(key)).findFirst();
    }
}
