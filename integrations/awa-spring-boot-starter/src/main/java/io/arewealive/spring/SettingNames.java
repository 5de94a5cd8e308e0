package io.arewealive.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the setting that a property or an environment variable refers to. The lookup needs the list of all settings,
 * because an underscore in a variable name can stand for either a dot or a hyphen.
 */
final class SettingNames {

    static final String PLACEHOLDER = "NAME";

    /**
     * The templates in matching order. Fixed keys come before setting families, whose keys contain
     * {@link #PLACEHOLDER}. Longer keys come first, so that {@code NAME.action-timeout} is tried before
     * {@code NAME.timeout}.
     */
    private final List<Template> templates = readNames()
            .sorted(Comparator.comparing((String name) -> name.contains(PLACEHOLDER))
                    .thenComparing(String::length, Comparator.reverseOrder()))
            .map(Template::of)
            .toList();

    /** The key of a matched setting, and the list index if the property is one element of a list. */
    record Match(String key, Optional<Integer> index) {}

    /**
     * The key of a setting or a family.
     *
     * @param start the letters and digits with which every spelling begins
     */
    private record Template(String name, String start, Supplier<Pattern> spellings) {

        static Template of(String name) {
            int end = name.contains(PLACEHOLDER) ? name.indexOf(PLACEHOLDER) : name.length();
            return new Template(name, letters(name.substring(0, end)), SingletonSupplier.of(() -> compile(name)));
        }

        private static Pattern compile(String name) {
            String relaxed = name.replace("-", "[-_]?").replace(".", "[._]").replace(PLACEHOLDER, "(?<name>[\\w-]+)");
            return Pattern.compile(relaxed + "(?:[\\[_](?<index>\\d{1,3})[\\]_]?)?", Pattern.CASE_INSENSITIVE);
        }

        Optional<Match> match(String property) {
            Matcher matcher = spellings.get().matcher(property);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            String key = name.contains(PLACEHOLDER) ? name.replace(PLACEHOLDER, matcher.group("name")) : name;
            return Optional.of(
                    new Match(key, Optional.ofNullable(matcher.group("index")).map(Integer::valueOf)));
        }
    }

    private static String letters(String name) {
        return name.replace("-", "").replace("_", "").replace(".", "").toLowerCase(Locale.ROOT);
    }

    Optional<Match> find(String property) {
        String letters = letters(property);
        return templates.stream()
                .filter(template ->
                        letters.startsWith(template.start())) // compiling all patterns would delay the startup
                .flatMap(template -> template.match(property).stream())
                .findFirst();
    }

    /** Returns the keys of all settings. The key of a setting family contains {@link #PLACEHOLDER}. */
    Stream<String> keys() {
        return templates.stream().map(Template::name);
    }

    /** Returns the keys of the settings that do not belong to a family. */
    Stream<String> singleKeys() {
        return keys().filter(name -> !name.contains(PLACEHOLDER));
    }

    private static Stream<String> readNames() {
        try {
            return new ClassPathResource("settings.txt", SettingNames.class)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
