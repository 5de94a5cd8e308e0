package io.arewealive.core.settings.sources;

import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.internal.show.Masking;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.configuration2.CombinedConfiguration;
import org.apache.commons.configuration2.CompositeConfiguration;
import org.apache.commons.configuration2.ImmutableConfiguration;
import org.apache.commons.configuration2.SubsetConfiguration;
import org.apache.commons.configuration2.event.ConfigurationErrorEvent;
import org.apache.commons.configuration2.event.EventListener;
import org.apache.commons.configuration2.event.EventSource;

/**
 * Reads keys, values and variables from a Commons Configuration object. Use this class only if the library is present.
 */
final class CommonsReader {

    /** A key that no configuration contains, and that is valid in every key syntax. */
    private static final String ABSENT_KEY = "awa-absent-key";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]+)}");

    private final ImmutableConfiguration root;
    private final ConfigProblems problems;

    /**
     * Creates a reader. The {@link ImmutableConfiguration} is passed as an {@code Object}, so that the calling class
     * can be loaded without the library.
     */
    CommonsReader(Object configuration, ConfigProblems problems) {
        this.root = (ImmutableConfiguration) configuration;
        this.problems = problems;
    }

    /**
     * Returns the sources in descending order of precedence. A source that cannot be read is left out, and reported as
     * a problem.
     */
    List<HostSource> sources() {
        List<HostSource> sources = new ArrayList<>();
        addSources(root, sources);
        return sources;
    }

    /**
     * Returns the value that the application's configuration has for {@code ${name}}; empty if it has none.
     *
     * @throws IllegalArgumentException if the lookup fails
     */
    Optional<String> valueOf(String name) {
        String variable = "${" + name + "}";
        try {
            // Resolve the variable by passing it as the default value of a missing key. An immutable configuration does
            // not expose its interpolator, but it does interpolate default values.
            return Optional.ofNullable(root.getString(ABSENT_KEY, variable))
                    .filter(text -> !text.equals(variable))
                    .map(text -> listAt(name).orElse(text));
        } catch (RuntimeException | LinkageError e) {
            // The exception's message is left out, because it may quote a secret.
            String reason = e.getClass().getName();
            throw new IllegalArgumentException(
                    "has a variable that " + nameOf(root) + " cannot resolve (" + reason + "); correct it", e);
        }
    }

    /**
     * Returns the list that a key has or refers to, in AWA's notation. The library would insert {@code [a, b]} or only
     * the first element.
     */
    private Optional<String> listAt(String key) {
        Object value = key.contains(":") ? null : root.getProperty(key); // a colon follows the prefix of a lookup
        if (value instanceof Collection) {
            return Optional.of(ListText.join(List.of(root.getStringArray(key))));
        }
        Matcher reference = VARIABLE.matcher(String.valueOf(value));
        return reference.matches() ? listAt(reference.group(1)) : Optional.empty();
    }

    /**
     * Adds a configuration to the list of sources. Each part of a {@code CompositeConfiguration} is added as a separate
     * source. Messages can then name the part, and the first part takes precedence even if the parts spell a key
     * differently.
     *
     * <p>A subclass of {@code CompositeConfiguration} is added as one source, because the subclass may change the
     * values of its parts.
     */
    private void addSources(ImmutableConfiguration configuration, List<HostSource> sources) {
        if (configuration.getClass().equals(CompositeConfiguration.class)) {
            partsOf(configuration).forEach(part -> addSources(part, sources));
        } else {
            read(configuration).ifPresent(sources::add);
        }
    }

    /**
     * Reads one source; empty if reading fails, which is reported as a problem. Error events also count as failures,
     * because a {@code DatabaseConfiguration} whose database fails throws no exception and appears empty.
     */
    private Optional<HostSource> read(ImmutableConfiguration source) {
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        EventListener<ConfigurationErrorEvent> listener = event -> failures.add(event.getCause());
        List<EventSource> observed = eventSourcesIn(source);
        observed.forEach(each -> each.addEventListener(ConfigurationErrorEvent.READ, listener));
        try {
            HostSource content = contentOf(source);
            if (failures.isEmpty()) {
                return Optional.of(content);
            }
        } catch (RuntimeException | LinkageError e) {
            failures.add(e);
        } finally {
            observed.forEach(each -> each.removeEventListener(ConfigurationErrorEvent.READ, listener));
        }
        String reason = Masking.inUrl(String.valueOf(failures.get(0)));
        problems.error(
                "configuration",
                nameOf(source),
                "cannot be read (" + reason + "); make this source available before you start the node");
        return Optional.empty();
    }

    private static HostSource contentOf(ImmutableConfiguration source) {
        Map<String, List<String>> values = new TreeMap<>();
        List<String> otherKeys = new ArrayList<>();
        for (Iterator<String> keys = source.getKeys(); keys.hasNext(); ) {
            String key = keys.next();
            if (HostSource.isForAwa(key)) {
                // Use getProperty, because getString returns only the first value of a list and does not support
                // ${file:PATH}.
                Object value = source.getProperty(key);
                if (value != null) {
                    values.put(key, textsOf(value));
                }
            } else {
                otherKeys.add(key);
            }
        }
        return new HostSource(nameOf(source), values, otherKeys);
    }

    private static List<String> textsOf(Object value) {
        if (value instanceof Object[] array) {
            return textsOf(Arrays.asList(array));
        }
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(each -> String.valueOf(each)).toList();
        }
        return List.of(String.valueOf(value));
    }

    private static List<EventSource> eventSourcesIn(ImmutableConfiguration configuration) {
        List<EventSource> found = new ArrayList<>();
        if (configuration instanceof EventSource events) {
            found.add(events);
        }
        partsOf(configuration).forEach(part -> found.addAll(eventSourcesIn(part)));
        return found;
    }

    /** Returns the configurations to which a configuration delegates. */
    private static List<ImmutableConfiguration> partsOf(ImmutableConfiguration configuration) {
        List<ImmutableConfiguration> parts = new ArrayList<>();
        if (configuration instanceof CompositeConfiguration composite) {
            for (int i = 0; i < composite.getNumberOfConfigurations(); i++) {
                parts.add(composite.getConfiguration(i));
            }
        } else if (configuration instanceof CombinedConfiguration combined) {
            parts.addAll(combined.getConfigurations());
        } else if (configuration instanceof SubsetConfiguration subset) {
            parts.add(subset.getParent());
        }
        return parts;
    }

    /**
     * Returns the class name for use in messages. {@code toString()} is not used, because it may list all values,
     * including secrets.
     */
    private static String nameOf(ImmutableConfiguration configuration) {
        Class<?> type = configuration.getClass();
        return type.isAnonymousClass() || Proxy.isProxyClass(type) ? "Configuration" : type.getSimpleName();
    }
}
