package io.arewealive.core.fleet.command;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.internal.show.FailureText;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Instant;
import java.util.Optional;

/**
 * A request with a command.
 *
 * @param whole the complete JSON object
 * @param command the object that describes the command
 */
record CommandRequest(JsonObject whole, JsonObject command) {

    static final int MAX_CHARACTERS = 1 << 20;

    private static final String EXAMPLE =
            "; expected, for example: {\"level\":\"services\",\"command\":{\"action\":\"status\",\"group\":\"all\",\"type\":\"all\"}}";

    /**
     * Parses a request.
     *
     * @throws CommandException if it is invalid
     */
    static CommandRequest read(String json) {
        if (json.length() > MAX_CHARACTERS) {
            throw CommandException.notUnderstood(
                    "a command has at most " + MAX_CHARACTERS + " characters, not " + json.length());
        }
        try (var reader = JsonProvider.provider().createReader(new StringReader(RelaxedJson.strict(json)))) {
            JsonObject whole = reader.readObject();
            JsonValue command = whole.getOrDefault("command", JsonValue.EMPTY_JSON_OBJECT);
            if (!(command instanceof JsonObject said)) {
                throw CommandException.notUnderstood("\"command\" must be an object" + EXAMPLE);
            }
            return new CommandRequest(whole, said);
        } catch (JsonException e) {
            String why = FailureText.firstLine(e);
            throw CommandException.notUnderstood("this is not a JSON object: " + why + EXAMPLE);
        } catch (StackOverflowError e) {
            throw CommandException.notUnderstood("the objects are nested too deeply" + EXAMPLE);
        }
    }

    /** Returns the level that the command applies to. */
    String level() {
        return text(whole, "level").orElseThrow(() -> CommandException.notUnderstood("missing \"level\"" + EXAMPLE));
    }

    String action() {
        return text(command, "action")
                .orElseThrow(() -> CommandException.notUnderstood("its \"command\" has no \"action\"" + EXAMPLE));
    }

    Optional<String> group() {
        return text(command, "group");
    }

    /**
     * Returns the "group" field, which selects the targets. Throws if the field is missing, because commands that
     * change something have no default target.
     */
    String requireGroup() {
        return group().orElseThrow(() ->
                CommandException.notUnderstood("missing \"group\": a name, a cluster, a host, local or all"));
    }

    String type() {
        return text(command, "type").orElse(TargetSelection.ALL);
    }

    /** Returns the string or number in the named field of a JSON object, as text. */
    static Optional<String> text(JsonObject object, String name) {
        JsonValue value = object.get(name);
        if (value instanceof JsonString text) {
            return Optional.of(text.getString());
        }
        if (value instanceof JsonNumber number) {
            return Optional.of(number.toString());
        }
        if (value == null || value == JsonValue.NULL) {
            return Optional.empty();
        }
        throw CommandException.notUnderstood("\"" + name + "\" must be a string, not " + value.getValueType());
    }

    private static int retries(String text) {
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) > ActionOptions.MAX_RETRIES) {
            throw new IllegalArgumentException("retries must be a whole number between 0 and "
                    + ActionOptions.MAX_RETRIES + ", not \"" + text + "\"");
        }
        return Integer.parseInt(text);
    }

    /** Parses the action options, such as retries and expiry, from a JSON object. */
    static ActionOptions options(JsonObject object, Instant now) {
        try {
            int retries = text(object, "retries").map(CommandRequest::retries).orElse(0);
            return new ActionOptions(
                    text(object, "expires").map(time -> now.plus(Units.duration(time))),
                    retries,
                    object.getOrDefault("idempotent", JsonValue.FALSE) == JsonValue.TRUE,
                    false,
                    object.getBoolean("skip_replication_check", false));
        } catch (IllegalArgumentException e) {
            throw CommandException.notUnderstood(String.valueOf(e.getMessage()));
        }
    }
}
