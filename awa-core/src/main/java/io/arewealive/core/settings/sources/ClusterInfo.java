package io.arewealive.core.settings.sources;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.internal.show.FailureText;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParsingException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the file {@code cluster_info.json}, which contains {@code my_name}, {@code my_host} and {@code my_port}. The
 * port may be a string or a number.
 *
 * <p>Other JSON members are ignored, but a member that looks like a misspelling of these names causes a warning.
 */
public final class ClusterInfo {

    public static final String FILE = "cluster_info.json";

    /** The character that the JSON parser substitutes for undecodable bytes. */
    private static final int UNDECODABLE = 0xFFFD;

    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_EXPONENT = 100;
    private static final int MAX_EDIT_DISTANCE = 2;
    private static final int MAX_COMPARED_LENGTH = 20;
    private static final Map<String, String> KEYS = Map.of(
            "my_name", Keys.NAME.name(),
            "my_host", Keys.HOST.name(),
            "my_port", Keys.PORT.name());

    private final Path file;
    private final ConfigProblems problems;

    ClusterInfo(Path directory, ConfigProblems problems) {
        this.file = directory.resolve(FILE);
        this.problems = problems;
    }

    /**
     * Returns the settings in the {@code cluster_info.json} file of a directory, indexed by key; an empty map if the
     * file does not exist.
     *
     * @throws io.arewealive.config.ConfigException if the file is invalid
     */
    public static Map<String, String> settingsIn(Path directory) {
        var problems = new ConfigProblems();
        var info = new ClusterInfo(directory, problems);
        Map<String, String> settings =
                Files.exists(info.file) ? info.parse().map(info::settings).orElse(Map.of()) : Map.of();
        problems.throwIfAny();
        return settings;
    }

    /** Returns the settings of the file; empty if it does not exist. An invalid file is reported as a problem. */
    Optional<SettingsLayer> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return parse().map(object -> {
            Map<String, String> origins = new TreeMap<>();
            KEYS.forEach((member, key) -> origins.put(key, FILE + " key " + member));
            return SettingsLayer.of(settings(object), key -> origins.getOrDefault(key, FILE));
        });
    }

    private Optional<JsonObject> parse() {
        try {
            Optional<byte[]> bytes = SmallFile.read(file, MAX_BYTES);
            if (bytes.isEmpty()) {
                return wrong(FILE, "is larger than 64 KiB; it should contain only my_name, my_host and my_port");
            }
            if (SmallFile.decode(bytes.get()).isBlank()) {
                return wrong(FILE, "is empty; delete it, or write my_name, my_host and my_port");
            }
            try (JsonParser parser = Json.createParser(new ByteArrayInputStream(bytes.get()))) {
                parser.next();
                JsonValue value = parser.getValue();
                if (!(value instanceof JsonObject object) || parser.hasNext()) {
                    return wrong(FILE, "must be an object: {\"my_name\": …, \"my_host\": …, \"my_port\": …}");
                }
                warnAboutRepeated(bytes.get());
                return Optional.of(object);
            }
        } catch (JsonParsingException e) {
            String place = FILE + ":" + e.getLocation().getLineNumber() + ":"
                    + e.getLocation().getColumnNumber();
            return wrong(place, "is not JSON: " + FailureText.firstLine(e));
        } catch (JsonException | IOException e) {
            return wrong(FILE, "cannot be read: " + FailureText.firstLine(e));
        } catch (RuntimeException | StackOverflowError e) {
            return wrong(FILE, "cannot be read: its objects are nested too deeply");
        }
    }

    /** Warns about duplicate members, because a JSON parser silently keeps only the last one. */
    private void warnAboutRepeated(byte[] json) {
        Set<String> names = new HashSet<>();
        int depth = 0;
        try (JsonParser parser = Json.createParser(new ByteArrayInputStream(json))) {
            while (parser.hasNext()) {
                switch (parser.next()) {
                    case START_OBJECT, START_ARRAY -> depth++;
                    case END_OBJECT, END_ARRAY -> depth--;
                    case KEY_NAME -> {
                        String name = normalize(parser.getString());
                        if (depth == 1 && KEYS.containsKey(name) && !names.add(name)) {
                            problems.warn(
                                    KEYS.getOrDefault(name, name),
                                    FILE + " key " + name,
                                    "is set more than once, and the last lowercase entry applies; keep only one");
                        }
                    }
                    default -> {}
                }
            }
        }
    }

    private static String normalize(String member) {
        return member.strip().toLowerCase(Locale.ROOT);
    }

    private Map<String, String> settings(JsonObject object) {
        Map<String, String> settings = new TreeMap<>();
        object.forEach((written, value) -> {
            String member = normalize(written);
            String key = KEYS.get(member);
            if (key == null) {
                warnAboutMisspelling(written, member);
                return;
            }
            if (!member.equals(written) && object.containsKey(member)) {
                return;
            }
            if (value instanceof JsonString string && string.getString().indexOf(UNDECODABLE) >= 0) {
                problems.error(key, FILE + " key " + member, SmallFile.NOT_UTF_8);
                return;
            }
            text(value)
                    .ifPresentOrElse(
                            text -> settings.put(key, escapeVariables(text)),
                            () -> problems.error(
                                    key,
                                    FILE + " key " + member,
                                    "must be a string or a number, not " + value.getValueType()));
        });
        return settings;
    }

    private void warnAboutMisspelling(String written, String member) {
        KEYS.keySet().stream()
                .filter(name -> Catalogue.editDistance(
                                name, member.substring(0, Math.min(member.length(), MAX_COMPARED_LENGTH)))
                        <= MAX_EDIT_DISTANCE)
                .findFirst()
                .ifPresent(name -> problems.warn(
                        written, FILE + " key " + written, "is not known and has no effect; did you mean " + name));
    }

    private static Optional<String> text(JsonValue value) {
        if (value instanceof JsonString string) {
            return Optional.of(string.getString().trim());
        }
        return value instanceof JsonNumber number
                ? Optional.of(plain(number.bigDecimalValue().stripTrailingZeros()))
                : Optional.empty();
    }

    /** Keeps a large exponent, which is invalid in any case, instead of writing out its zeros. */
    private static String plain(BigDecimal number) {
        return Math.abs((long) number.scale()) > MAX_EXPONENT ? number.toString() : number.toPlainString();
    }

    /** Escapes anything that looks like a variable, because this file does not support variables. */
    private static String escapeVariables(String text) {
        return text.replace("${", "$${");
    }

    private <T> Optional<T> wrong(String origin, String message) {
        problems.error("file", origin, message);
        return Optional.empty();
    }
}
