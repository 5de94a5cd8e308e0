package io.arewealive.core.settings.keys;

import io.arewealive.config.Setting;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.internal.show.Masking;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All effective settings as text. Immutable. */
public final class SettingTexts {

    private final Map<String, SettingValues.Value> byKey;

    public SettingTexts(Map<String, SettingValues.Value> byKey) {
        this.byKey = java.util.Collections.unmodifiableMap(new TreeMap<>(byKey));
    }

    public Map<String, SettingValues.Value> byKey() {
        return byKey;
    }

    public Optional<String> find(String key) {
        return Optional.ofNullable(byKey.get(key)).map(SettingValues.Value::text);
    }

    public SettingTexts with(String key, SettingValues.Value value) {
        Map<String, SettingValues.Value> all = new TreeMap<>(byKey);
        all.put(key, value);
        return new SettingTexts(all);
    }

    public String origin(String key) {
        return Optional.ofNullable(byKey.get(key))
                .map(SettingValues.Value::origin)
                .orElse(Origins.DEFAULT);
    }

    /** Returns all settings for display, ordered by key and with secrets masked. */
    public List<Setting> settings() {
        return byKey.entrySet().stream()
                .flatMap(entry ->
                        Catalogue.find(entry.getKey())
                                .map(spec -> setting(spec, entry.getKey(), entry.getValue()))
                                .stream())
                .sorted(Comparator.comparing(Setting::key))
                .toList();
    }

    public Stream<String> secrets() {
        return byKey.entrySet().stream()
                .filter(entry -> Catalogue.isSecret(entry.getKey()))
                .map(entry -> entry.getValue().text());
    }

    public Map<String, String> clusterSeed() {
        Map<String, String> seed = new TreeMap<>();
        byKey.forEach((key, value) -> {
            if (Catalogue.find(key).filter(KeySpec::clusterWide).isPresent() && !isDefault(value)) {
                seed.put(key, value.text());
            }
        });
        return seed;
    }

    private static boolean isDefault(SettingValues.Value value) {
        String origin = value.origin();
        return origin.equals(Origins.DEFAULT) || origin.equals(Origins.CLUSTER) || Origins.isProfile(origin);
    }

    private static Setting setting(KeySpec<?> spec, String key, SettingValues.Value value) {
        boolean mayContainSecret =
                value.hidden() && spec.type().free(); // for example, a shell command may contain a password from a file
        String shown = spec.secret() || mayContainSecret ? Masking.MASK : Masking.inUrl(value.text());
        return new Setting(key, shown, value.origin(), spec.clusterWide(), spec.description());
    }

    @Override
    public String toString() {
        return settings().toString();
    }
}
