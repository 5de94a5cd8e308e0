package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.core.settings.types.ValueType;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the effective text and origin of each setting, and parses the texts on demand. */
public final class SettingValues {

    private final Map<String, Value> texts;
    private final ConfigProblems problems;

    public SettingValues(Map<String, Value> texts, ConfigProblems problems) {
        this.texts = new TreeMap<>(texts);
        this.problems = problems;
    }

    /**
     * A value and its origin.
     *
     * @param text the effective text
     * @param origin the file, option or variable that contains the text
     * @param hidden whether the text may be a secret, in which case error messages must not contain it
     */
    public record Value(String text, String origin, boolean hidden) {

        public Value(String text, String origin) {
            this(text, origin, false);
        }
    }

    /**
     * Returns the parsed value, or the default if the setting is not set or invalid. An invalid value is reported as a
     * problem.
     */
    public <T> T get(KeySpec<T> spec) {
        String defaultValue = spec.defaultText().orElseThrow();
        texts.putIfAbsent(spec.name(), new Value(defaultValue, Origins.DEFAULT));
        return find(spec).orElseGet(() -> spec.type().parse(defaultValue));
    }

    /** Like {@link #get(KeySpec)}, but with a default that the caller has computed. */
    public <T> T get(KeySpec<T> spec, String origin, T defaultValue) {
        texts.putIfAbsent(spec.name(), new Value(spec.type().print(defaultValue), origin));
        return find(spec).orElse(defaultValue);
    }

    /** Returns the parsed value, if the setting is set and valid. An invalid value is reported as a problem. */
    public <T> Optional<T> find(KeySpec<T> spec) {
        return Optional.ofNullable(texts.get(spec.name())).flatMap(value -> parse(spec.name(), value, spec.type()));
    }

    /** Validates all values, including those of families. */
    public void checkAll() {
        texts.forEach((key, value) -> Catalogue.find(key).ifPresent(spec -> parse(key, value, spec.type())));
    }

    /** Sets a value if the setting has none. */
    public void setIfAbsent(KeySpec<?> spec, String text, String origin) {
        texts.putIfAbsent(spec.name(), new Value(text, origin));
    }

    public boolean isSet(KeySpec<?> spec) {
        return texts.containsKey(spec.name()) && !origin(spec).equals(Origins.DEFAULT);
    }

    public String origin(KeySpec<?> spec) {
        return origin(spec.name());
    }

    public String origin(String key) {
        return Optional.ofNullable(texts.get(key)).map(Value::origin).orElse(Origins.DEFAULT);
    }

    public Map<String, Value> texts() {
        return texts;
    }

    public ConfigProblems problems() {
        return problems;
    }

    private <T> Optional<T> parse(String key, Value value, ValueType<T> type) {
        try {
            return Optional.of(type.parse(value.text()));
        } catch (IllegalArgumentException e) {
            String message = value.hidden()
                    ? "the value (not shown, it may be a secret) must be " + type.rule()
                    : String.valueOf(e.getMessage());
            problems.error(key, value.origin(), message);
            return Optional.empty();
        }
    }
}
