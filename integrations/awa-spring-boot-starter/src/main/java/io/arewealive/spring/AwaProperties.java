package io.arewealive.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Reads the settings of the node from Spring's property sources. Spring's binder cannot do this, for two reasons. It
 * would turn {@code AWA_SECURITY_KEYSTORE_PASSWORD} into {@code awa.security.keystore.password}, but the setting is
 * {@code awa.security.keystore-password}. It would also turn every unrelated {@code AWA_*} variable into an unknown
 * setting.
 */
final class AwaProperties {

    private static final String VARIABLE_PREFIX = "AWA_";

    private final ConfigurableEnvironment environment;
    private final SettingNames names = new SettingNames();

    /** The text of a setting, and where it was set. */
    record Value(String text, String origin) {}

    AwaProperties(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Returns the settings by key. Unknown {@code awa.*} properties are included, so that the node reports them. Empty
     * values are omitted.
     */
    Map<String, Value> read() {
        Map<String, Value> settings = readUnresolved();
        settings.replaceAll((key, value) -> new Value(environment.resolvePlaceholders(value.text()), value.origin()));
        settings.values().removeIf(value -> value.text().isEmpty());
        return settings;
    }

    /**
     * Returns the environment variables that have no effect but closely resemble a setting, each mapped to the variable
     * that was probably meant.
     */
    Map<String, String> misspelledVariables() {
        Map<String, String> corrections = new TreeMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                for (String property : enumerable.getPropertyNames()) {
                    if (isVariable(source, property) && find(source, property).isEmpty()) {
                        VariableSpelling.correct(property, Stream.concat(names.keys(), Stream.of(IfEnabled.PROPERTY)))
                                .ifPresent(meant -> corrections.put(property, meant));
                    }
                }
            }
        }
        corrections.keySet().removeIf(this::isUsedInPlaceholder);
        return corrections;
    }

    private boolean isUsedInPlaceholder(String variable) {
        return readUnresolved().values().stream()
                .map(Value::text)
                .anyMatch(text -> text.contains("${" + variable + "}") || text.contains("${" + variable + ":"));
    }

    private Map<String, Value> readUnresolved() {
        Map<String, Value> settings = new TreeMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (!ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
                read(source).forEach(settings::putIfAbsent);
            }
        }
        return settings;
    }

    private Map<String, Value> read(PropertySource<?> source) {
        Map<String, Value> settings = new HashMap<>();
        Map<String, SortedMap<Integer, Value>> lists = new HashMap<>();
        for (String property : propertiesOf(source)) {
            find(source, property).ifPresent(match -> {
                var value = new Value(Objects.toString(source.getProperty(property), ""), origin(source, property));
                if (match.index().isPresent()) {
                    lists.computeIfAbsent(match.key(), key -> new TreeMap<>())
                            .put(match.index().get(), value);
                } else {
                    settings.put(match.key(), value);
                }
            });
        }
        lists.forEach((key, elements) -> settings.putIfAbsent(key, join(List.copyOf(elements.values()))));
        return settings;
    }

    private List<String> propertiesOf(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> enumerable
                ? List.of(enumerable.getPropertyNames())
                : names.singleKeys().filter(source::containsProperty).toList();
    }

    private Optional<SettingNames.Match> find(PropertySource<?> source, String property) {
        if (property.startsWith("awa.")) {
            return names.find(property).or(() -> Optional.of(new SettingNames.Match(property, Optional.empty())));
        }
        return isVariable(source, property) ? names.find(property.toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    private static boolean isVariable(PropertySource<?> source, String property) {
        return property.startsWith(VARIABLE_PREFIX) && !isServiceLink(source, property);
    }

    /**
     * Returns true if the variable is a Kubernetes service link rather than a setting. For a service named
     * {@code awa-node}, Kubernetes sets {@code AWA_NODE_PORT=tcp://…}, {@code AWA_NODE_SERVICE_HOST} and others.
     */
    private static boolean isServiceLink(PropertySource<?> source, String variable) {
        String link = variable.replaceFirst("_(PORT_\\d+_.*|SERVICE_(HOST|PORT.*))$", "_PORT");
        return link.endsWith("_PORT")
                && String.valueOf(source.getProperty(link)).matches("(tcp|udp|sctp)://.*");
    }

    private static String origin(PropertySource<?> source, String property) {
        return property.startsWith(VARIABLE_PREFIX)
                ? "environment " + property
                : Objects.toString(OriginLookup.getOrigin(source, property), source.getName());
    }

    private static Value join(List<Value> elements) {
        String text = elements.stream()
                .map(element -> element.text().replace("\\", "\\\\").replace(",", "\\,"))
                .collect(Collectors.joining(","));
        return new Value(text, elements.get(0).origin());
    }
}
