package io.arewealive.core.fleet.check;

import io.arewealive.check.Checks;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.settings.ProbeAdvice;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.core.settings.keys.FormerNames;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.internal.show.FailureText;
import io.arewealive.internal.text.Printable;
import io.arewealive.node.Node;
import io.arewealive.part.PartSettings;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The definition of a check.
 *
 * @param name the check name
 * @param fields the check's JSON fields, such as {@code type} and {@code action}
 */
public record CheckDefinition(String name, Map<String, String> fields) implements PartSettings {

    static final String PASSWORD = "password";

    private static final String TYPE = "type";
    private static final String ACTION = "action";
    private static final String COOLDOWN = "cooldown";
    private static final String TIMEOUT = "timeout";
    private static final String DEPENDS = "depends";
    private static final String ONLY_ON = "only-on";
    private static final String REPAIRS = "repairs";
    private static final Set<String> COMMON = Set.of(TYPE, ACTION, COOLDOWN, TIMEOUT, DEPENDS, ONLY_ON, REPAIRS);
    private static final Duration DEFAULT_COOLDOWN = Duration.ofMinutes(1);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);
    static final Duration MAX_COOLDOWN = Duration.ofDays(7);

    public CheckDefinition {
        fields = Map.copyOf(fields);
    }

    @Override
    public String prefix() {
        return "";
    }

    @Override
    public Optional<String> find(String key) {
        return Optional.ofNullable(fields.get(key));
    }

    String type() {
        return require(TYPE);
    }

    /**
     * Returns the repair action of this check. It is a shell command line or the id of a named command, depending on
     * what the node allows.
     */
    Optional<String> action() {
        return find(ACTION).filter(action -> !action.isBlank());
    }

    /** Returns the minimum time between two runs of the repair action on one node. */
    Duration cooldown() {
        return find(COOLDOWN, Units::duration).orElse(DEFAULT_COOLDOWN);
    }

    /** Returns the probe timeout. The timeout of the repair action is six times as long. */
    Duration timeout() {
        return find(TIMEOUT, Units::duration).orElse(DEFAULT_TIMEOUT);
    }

    /** Returns the name of the check that must pass for this check's result to be meaningful. */
    public Optional<String> depends() {
        return find(DEPENDS);
    }

    /** Returns the nodes that run this check. */
    NodeNames nodes() {
        return find(ONLY_ON, NodeNames::parse).orElse(NodeNames.ALL);
    }

    /** Returns the name of the service that this check's action repairs. */
    Optional<String> repairs() {
        return find(REPAIRS);
    }

    /** Returns warnings about field values that are valid but probably unintended. */
    public List<String> warnings() {
        return ProbeAdvice.of(find(TYPE).orElse(""), this).entrySet().stream()
                .map(each -> "check " + name + ": " + each.getKey() + ": " + each.getValue())
                .toList();
    }

    /**
     * Reads the definitions, sorted by name.
     *
     * @throws IllegalArgumentException if the text is not a JSON object of objects, or a limit is exceeded
     */
    public static List<CheckDefinition> read(String text) {
        if (text.length() > Checks.MAX_CHARACTERS) {
            throw new IllegalArgumentException(
                    "the checks have " + text.length() + " characters, but the maximum is " + Checks.MAX_CHARACTERS);
        }
        JsonObject all = object(text);
        if (all.isEmpty() || all.size() > Checks.MAX_CHECKS) {
            throw new IllegalArgumentException(
                    "there must be 1 to " + Checks.MAX_CHECKS + " checks, not " + all.size());
        }
        Map<String, CheckDefinition> definitions = new TreeMap<>();
        all.forEach((name, value) -> definitions.put(name, read(name, value)));
        return List.copyOf(definitions.values());
    }

    /**
     * Reads definitions that a user has just entered. Unlike stored definitions, they must use the current field names.
     *
     * @throws IllegalArgumentException if {@link #read(String)} rejects the text, or a field has a former name
     */
    public static List<CheckDefinition> readNew(String text) {
        List<CheckDefinition> definitions = read(text);
        object(text).forEach((name, check) -> {
            for (String field : check.asJsonObject().keySet()) {
                String current = FormerNames.currentPart(field);
                if (!current.equals(field)) {
                    throw new IllegalArgumentException(
                            "check " + name + ": " + field + " " + FormerNames.renamedTo(current));
                }
            }
        });
        return definitions;
    }

    /** Parses the definitions, and returns only the checks that the given node runs. */
    static List<CheckDefinition> readFor(String node, String text) {
        return read(text).stream().filter(check -> check.nodes().contains(node)).toList();
    }

    /**
     * Parses a text that consists of a single JSON object without duplicate names.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static JsonObject object(String text) {
        try (var parser = JsonProvider.provider().createParser(new StringReader(text));
                var reader = JsonProvider.provider().createReader(new StringReader(text))) {
            if (text.isBlank()) {
                throw new JsonException("the text is empty");
            }
            if (parser.next() != JsonParser.Event.START_OBJECT) {
                throw new JsonException("the text does not begin with an opening brace");
            }
            Deque<Set<String>> names = new ArrayDeque<>(List.of(new HashSet<>()));
            while (parser.hasNext()) { // parse to the end, because the JsonReader ignores trailing text
                switch (parser.next()) {
                    case START_OBJECT -> names.push(new HashSet<>());
                    case END_OBJECT -> names.pop();
                    case KEY_NAME -> {
                        if (!names.element().add(parser.getString())) {
                            throw new JsonException(parser.getString() + " occurs twice");
                        }
                    }
                    default -> {}
                }
            }
            return reader.readObject();
        } catch (RuntimeException | StackOverflowError e) { // excessive nesting has no dedicated parser exception
            throw new IllegalArgumentException(
                    "the checks are not a JSON object: "
                            + FailureText.firstLine(e)
                            + "; expected, for example: {\"NAME\": {\"type\": \"file_exists\", \"path\": \"/etc/hosts\"}}",
                    e);
        }
    }

    /**
     * Returns a JSON object that contains only the given check. Scheduled checks are stored and signed in this form.
     */
    public static String toJson(String name, JsonValue check) {
        return JsonProvider.provider()
                .createObjectBuilder()
                .add(name, check)
                .build()
                .toString();
    }

    private static CheckDefinition read(String name, JsonValue value) {
        if (!(value instanceof JsonObject object)) {
            throw new IllegalArgumentException("check " + name + " must be an object with a \"type\"");
        }
        Map<String, String> said = new TreeMap<>();
        object.forEach((field, its) -> {
            String lower = field.toLowerCase(Locale.ROOT);
            if (!field.equals(lower) && COMMON.contains(lower)) {
                throw new IllegalArgumentException("check " + name + ": write " + field + " as " + lower);
            }
            if (its instanceof JsonString text) {
                said.put(field, text.getString());
            } else if (its instanceof JsonNumber number) {
                said.put(field, number.toString());
            } else {
                throw new IllegalArgumentException(
                        "check " + name + ": " + field + " must be a string or a number, not " + its.getValueType());
            }
        });
        // A stored check is signed, so it keeps the field names with which it was scheduled.
        return new CheckDefinition(name, FormerNames.withCurrentParts(said));
    }

    /**
     * Validates this check and creates its probe, using the provider for the check's type.
     *
     * @throws IllegalArgumentException if the check is invalid; the message names the check and the field
     */
    Probe probe(Map<String, ProbeProvider> kinds) {
        try {
            Node.requireName(name);
            NodeNames unused = nodes();
            if (cooldown().isNegative() || cooldown().compareTo(MAX_COOLDOWN) > 0) {
                throw new IllegalArgumentException("its " + COOLDOWN + " must lie between 0s and 7d");
            }
            if (timeout().isZero() || timeout().compareTo(MAX_TIMEOUT) > 0) {
                throw new IllegalArgumentException("its " + TIMEOUT + " must lie between 1ms and 5m");
            }
            ProbeProvider provider = kinds.get(type());
            if (provider == null) {
                throw new IllegalArgumentException("there is no " + TYPE + " \"" + type() + "\"; it is one of "
                        + String.join(", ", kinds.keySet()));
            }
            var recorded = new RecordingSettings(this, new HashSet<>(COMMON));
            Probe probe = provider.create(recorded);
            List<String> unknown = new ArrayList<>(fields.keySet());
            unknown.removeAll(recorded.fields());
            if (!unknown.isEmpty()) {
                throw new IllegalArgumentException("the type " + type() + " has no " + String.join(", ", unknown)
                        + "; it has " + String.join(", ", new java.util.TreeSet<>(recorded.fields())));
            }
            return probe;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("check " + name + ": " + e.getMessage(), e);
        }
    }

    /** Records which fields a probe provider reads, so that any other field of the check can be rejected as unknown. */
    private record RecordingSettings(CheckDefinition check, Set<String> fields) implements PartSettings {
        @Override
        public String name() {
            return check.name();
        }

        @Override
        public String prefix() {
            return check.prefix();
        }

        @Override
        public Optional<String> find(String key) {
            fields.add(key);
            Optional<String> said = check.find(key);
            said.ifPresent(text -> ServiceSettings.requireValid(key, text));
            return said;
        }
    }

    /**
     * Validates all checks before they are sent to other nodes.
     *
     * @throws IllegalArgumentException if checks are invalid; the message lists all problems
     */
    static void requireValid(List<CheckDefinition> definitions, Map<String, ProbeProvider> kinds) {
        List<String> wrong = new ArrayList<>();
        for (CheckDefinition check : definitions) {
            try {
                Probe unused = check.probe(kinds);
            } catch (IllegalArgumentException e) {
                wrong.add(Printable.of(String.valueOf(e.getMessage())));
            }
        }
        if (!wrong.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", wrong));
        }
    }
}
