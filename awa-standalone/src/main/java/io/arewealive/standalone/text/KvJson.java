package io.arewealive.standalone.text;

import static io.arewealive.standalone.text.JsonText.array;

import io.arewealive.internal.show.Words;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Formats data of the key-value store as JSON. A value is in {@code value} if it is text, or else base64-encoded in
 * {@code bytes}.
 */
public final class KvJson {

    private KvJson() {}

    /** Returns the value of a key. */
    public static JsonObject entry(String key, Reading.Found<Optional<KvEntry>> found) {
        JsonObjectBuilder json = reading(found, found.value().isPresent() ? "found" : "key-missing")
                .add("key", key);
        found.value().ifPresent(entry -> {
            value(json, entry.value());
            json.add("revision", entry.revision()).add("lease", entry.lease());
        });
        return json.build();
    }

    /** Returns the children of a directory. */
    public static JsonObject listing(
            String directory, boolean exists, List<String> children, Reading.Found<KvListing> found) {
        return reading(found, exists ? "found" : "directory-missing")
                .add("directory", directory)
                .add("children", array(children.stream().map(JsonText::text).toList()))
                .build();
    }

    /** Returns why a read failed. */
    public static JsonObject failure(Reading<?> reading) {
        var failure = KvReadings.failure(reading);
        return Json.createObjectBuilder()
                .add("outcome", failure.word())
                .add("message", failure.message())
                .build();
    }

    /** Returns a change of a key. */
    public static JsonObject change(KvChange change) {
        JsonObjectBuilder json = Json.createObjectBuilder()
                .add("revision", change.revision())
                .add("time", JsonText.time(change.time()))
                .add("cause", Words.of(change.cause()))
                .add("key", change.key());
        change.value().ifPresent(value -> value(json, value));
        return json.add("lease", change.lease()).add("author", change.author()).build();
    }

    /** Returns a marker for changes that are no longer available. */
    public static JsonObject lost(long after, long resumed) {
        return Json.createObjectBuilder()
                .add("cause", "lost")
                .add("after", after)
                .add("revision", resumed)
                .build();
    }

    private static JsonObjectBuilder reading(Reading.Found<?> found, String outcome) {
        return Json.createObjectBuilder()
                .add("outcome", outcome)
                .add("consistency", found.consistency().word())
                .add("storeRevision", found.revision())
                .add(
                        "ageMillis",
                        found.age()
                                .<JsonValue>map(age -> Json.createValue(age.toMillis()))
                                .orElse(JsonValue.NULL));
    }

    private static void value(JsonObjectBuilder json, KvValue value) {
        value.utf8()
                .ifPresentOrElse(
                        text -> json.add("value", text),
                        () -> json.add("bytes", Base64.getEncoder().encodeToString(value.bytes())));
    }
}
