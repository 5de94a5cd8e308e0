package io.arewealive.core.settings.sources;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.base.values.PropertyLine;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.ExtensionKeys;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.UsualForms;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a {@code .properties} file in UTF-8, and records the line number of each key. */
final class PropertiesFile {

    private static final int MAX_BYTES = 1 << 20;
    private static final String WHOLE_FILE = "file";
    private static final List<String> INCLUDES = List.of("include", "includeoptional");

    /** Settings whose relative paths are resolved against the directory of the configuration file. */
    private static final Set<String> PATHS = Set.of(Keys.KEYSTORE.name(), ExtensionKeys.JMX_TRUST.name());

    private final Path file;
    private final String shownAs;
    private final ConfigProblems problems;

    PropertiesFile(Path file, String shownAs, ConfigProblems problems) {
        this.file = file;
        this.shownAs = shownAs;
        this.problems = problems;
    }

    /** Returns the settings of the file; empty if it cannot be read, which is reported as a problem. */
    Optional<SettingsLayer> read() {
        return text().flatMap(this::parse);
    }

    private Optional<String> text() {
        try {
            Optional<byte[]> bytes = SmallFile.read(file, MAX_BYTES);
            if (bytes.isEmpty()) {
                return unreadable("is larger than 1 MiB, which is too large for a configuration file");
            }
            return Optional.of(SmallFile.decode(bytes.get()));
        } catch (NoSuchFileException e) {
            return unreadable("does not exist; create it or specify another file");
        } catch (IOException e) {
            return unreadable("cannot be read (" + e + "); check its owner and permissions");
        }
    }

    private Optional<SettingsLayer> parse(String text) {
        var lines = new LineNumbers();
        Map<String, List<Line>> values = new LinkedHashMap<>();
        for (PropertyLine property : PropertyLine.parse(text, true)) {
            try {
                String key = PropertyLine.text(SmallFile.requireDecoded(property.key()));
                String value = SmallFile.requireDecoded(property.value());
                lines.add(key, property.number());
                values.computeIfAbsent(key, any -> new ArrayList<>()).add(Line.of(key, value));
            } catch (IllegalArgumentException e) {
                return unreadable("cannot be parsed in line " + property.number() + ": " + e.getMessage());
            }
        }
        rejectIncludes(lines);
        Map<String, List<String>> texts = new TreeMap<>();
        Map<String, String> places = new TreeMap<>();
        values.keySet().removeAll(INCLUDES);
        values.forEach((written, all) -> {
            for (int i = 0; i < all.size(); i++) {
                Line line = all.get(i);
                String place = lines.suffix(written, i);
                if (!line.key().equals(written) && lines.has(line.key())) {
                    problems.warn(
                            line.key(),
                            shownAs + place,
                            "is set again with a different spelling, which is overridden by " + shownAs
                                    + lines.suffix(line.key()) + "; keep one line");
                } else {
                    texts.computeIfAbsent(line.key(), any -> new ArrayList<>()).add(anchored(line));
                    places.merge(line.key(), place, (one, other) -> one + " and " + other);
                }
            }
        });
        texts.keySet().removeIf(key -> !lines.has(key) && isAmbiguous(key, texts, places));
        return Optional.of(new SettingsLayer(
                texts, key -> shownAs + places.getOrDefault(key, lines.suffix(key)), Optional.of(file)));
    }

    /**
     * Returns true if a key is set more than once, and adds a warning in that case. The caller then ignores the key.
     *
     * <p>This method applies only if the file uses alternative spellings of the key and never the standard spelling.
     * For example, the file sets {@code AWA_NODE_NAME}, but not {@code awa.node.name}. Earlier versions ignored such
     * lines, so an existing file may contain duplicates. A duplicate causes a warning instead of an error, so that such
     * a file remains valid.
     */
    private boolean isAmbiguous(String key, Map<String, List<String>> texts, Map<String, String> places) {
        boolean isRepeated = texts.getOrDefault(key, List.of()).size() > 1;
        if (isRepeated) {
            problems.warn(
                    key,
                    shownAs + places.get(key),
                    "is set more than once in other spellings, none of which has an effect; keep one line");
        }
        return isRepeated;
    }

    /** A line of the file, with the setting that it refers to. */
    private record Line(String key, String text) {

        private static final Pattern ASSIGNMENT = Pattern.compile("(?i)(awa[._][\\w.-]+)\\s*[=:]\\s*(.*)");

        private static final Set<String> SHELLS = Set.of("export", "set", "$env");

        /**
         * Creates a line. Also accepts shell syntax: {@code export NAME=VALUE}, {@code set NAME=VALUE} and
         * {@code $env:NAME=VALUE}.
         */
        static Line of(String key, String text) {
            Matcher exported = ASSIGNMENT.matcher(text);
            return SHELLS.contains(key.toLowerCase(Locale.ROOT)) && exported.matches()
                    ? decoded(Catalogue.resolveKey(exported.group(1)), exported.group(2))
                    : decoded(Catalogue.resolveKey(key), text);
        }

        private static Line decoded(String key, String written) {
            return new Line(key, Catalogue.isCommand(key) ? PropertyLine.command(written) : PropertyLine.text(written));
        }
    }

    /**
     * Returns the line's value with relative paths resolved against the directory of this file, so that they do not
     * depend on the working directory.
     */
    private String anchored(Line line) {
        String key = line.key();
        String text = line.text();
        Path whole = file.toAbsolutePath().normalize();
        boolean plainPath = PATHS.contains(key) && !text.isBlank() && !References.isIn(text);
        return plainPath ? References.beside(whole, UsualForms.unquoted(text)) : References.anchored(text, whole);
    }

    private void rejectIncludes(LineNumbers lines) {
        for (String key : INCLUDES) {
            if (lines.has(key)) {
                problems.error(
                        key,
                        shownAs + lines.suffix(key),
                        "configuration files cannot include others; put the settings here, or into /etc/awa/NAME.properties");
            }
        }
    }

    private <T> Optional<T> unreadable(String message) {
        problems.error(WHOLE_FILE, shownAs, message);
        return Optional.empty();
    }

    /** The line numbers of each key. */
    private record LineNumbers(Map<String, List<Integer>> byKey) {

        LineNumbers() {
            this(new java.util.HashMap<>());
        }

        void add(String key, int line) {
            byKey.computeIfAbsent(key, any -> new java.util.ArrayList<>()).add(line);
        }

        boolean has(String key) {
            return byKey.containsKey(key);
        }

        /**
         * Returns {@code :LINE}, to be appended to the file name.
         *
         * @param value which occurrence of the key to locate, starting at 0
         */
        String suffix(String key, int value) {
            List<Integer> all = byKey.getOrDefault(key, List.of());
            return value < all.size() ? ":" + all.get(value) : suffix(key);
        }

        String suffix(String key) {
            return byKey.getOrDefault(key, List.of()).stream()
                    .map(line -> ":" + line)
                    .collect(Collectors.joining(" and "));
        }
    }
}
