package io.arewealive.standalone.text;

import io.arewealive.internal.show.Columns;
import io.arewealive.internal.show.Documents;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts Java values to JSON. */
public final class JsonText {

    private static final Pattern CONTROLS = Pattern.compile("[\\x7f-\\x9f]");

    private JsonText() {}

    /** Returns the object as indented text. */
    public static String pretty(JsonObject object) {
        return write(object, Map.of(JsonGenerator.PRETTY_PRINTING, true)).strip();
    }

    /** Returns the object as a single line. */
    public static String line(JsonObject object) {
        return write(object, Map.of());
    }

    /**
     * Returns an object with all columns. Unknown values are {@code null}, and so is a nested object without any known
     * value.
     */
    public static <T> JsonObject object(Columns<T> columns, T of) {
        return Json.createObjectBuilder(Documents.of(columns, of)).build();
    }

    /** Returns an object with a single list, which contains the result of {@link #object} for each value. */
    public static <T> JsonObject list(String name, Columns<T> columns, Collection<T> all) {
        return Json.createObjectBuilder().add(name, objects(columns, all)).build();
    }

    static <T> JsonValue objects(Columns<T> columns, Collection<T> all) {
        return array(all.stream().map(of -> object(columns, of)).toList());
    }

    static JsonValue text(String text) {
        return Json.createValue(text);
    }

    static JsonValue text(Optional<String> text) {
        return text.map(JsonText::text).orElse(JsonValue.NULL);
    }

    static JsonValue time(Instant time) {
        return text(time.toString());
    }

    static JsonValue time(Optional<Instant> time) {
        return time.map(JsonText::time).orElse(JsonValue.NULL);
    }

    static JsonValue array(Collection<? extends JsonValue> values) {
        var array = Json.createArrayBuilder();
        values.forEach(array::add);
        return array.build();
    }

    private static String write(JsonObject object, Map<String, ?> settings) {
        var text = new StringWriter();
        try (JsonWriter writer = Json.createWriterFactory(settings).createWriter(text)) {
            writer.writeObject(object);
        }
        return escaped(text.toString());
    }

    /**
     * Escapes the control characters that the JSON writer leaves unescaped, because they could control a terminal. JSON
     * allows any character to be escaped.
     */
    private static String escaped(String json) {
        return CONTROLS.matcher(json)
                .replaceAll(found -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
    }
}
