package io.arewealive.standalone.text;

import static io.arewealive.standalone.text.JsonText.array;
import static io.arewealive.standalone.text.JsonText.time;

import io.arewealive.internal.history.History;
import io.arewealive.internal.history.NodeHistory;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.PlacementHistory;
import io.arewealive.internal.history.PlacementPeriod;
import io.arewealive.internal.history.PlacementPeriod.Place;
import io.arewealive.internal.history.Span;
import io.arewealive.internal.show.Words;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.OptionalDouble;

/** Formats a history as JSON. */
public final class HistoryJson {

    private static final int SCHEMA = 1;

    private HistoryJson() {}

    /**
     * Returns the whole history. Unknown values are {@code null}, and so is the {@code to} field of a period that has
     * not ended.
     */
    public static JsonObject of(History history) {
        return Json.createObjectBuilder()
                .add("schema", SCHEMA)
                .add("asked", time(history.asked()))
                .add("known", time(history.known()))
                .add("until", time(history.until()))
                .add(
                        "unwatched",
                        array(history.unwatched().stream()
                                .map(span -> span(span).build())
                                .toList()))
                .add(
                        "nodes",
                        array(history.nodes().stream().map(HistoryJson::node).toList()))
                .add(
                        "places",
                        array(history.places().stream().map(HistoryJson::place).toList()))
                .build();
    }

    private static JsonObject place(PlacementHistory place) {
        JsonObjectBuilder json = Json.createObjectBuilder()
                .add("kind", place.kind())
                .add("name", place.name())
                .add("since", time(place.since()));
        add(json, place.availability(), place.down(), place.unknown());
        return json.add(
                        "stays",
                        array(place.periods().stream().map(HistoryJson::stay).toList()))
                .build();
    }

    private static JsonObject stay(PlacementPeriod stay) {
        JsonObjectBuilder json = span(stay.span(), stay.over());
        json.add("place", Words.of(stay.place()));
        if (stay.place() == Place.SOMEWHERE) {
            json.add("node", stay.node());
        } else {
            json.add("node", JsonValue.NULL);
        }
        return json.add("reason", stay.reason()).build();
    }

    private static JsonObject node(NodeHistory node) {
        JsonObjectBuilder json = Json.createObjectBuilder()
                .add("id", node.id().toString())
                .add("name", node.name())
                .add("since", time(node.since()));
        add(json, node.availability(), node.down(), node.unknown());
        return json.add(
                        "outages",
                        array(node.outages().stream().map(HistoryJson::outage).toList()))
                .build();
    }

    private static void add(JsonObjectBuilder json, OptionalDouble availability, Duration down, Duration unknown) {
        availability.ifPresentOrElse(
                percent -> json.add("availabilityPercent", percent),
                () -> json.add("availabilityPercent", JsonValue.NULL));
        json.add("downMillis", down.toMillis()).add("unknownMillis", unknown.toMillis());
    }

    private static JsonObject outage(Outage outage) {
        return span(outage.span(), outage.over()).add("reason", outage.reason()).build();
    }

    private static JsonObjectBuilder span(Span span, boolean over) {
        JsonObjectBuilder json = span(span);
        return over ? json : json.add("to", JsonValue.NULL);
    }

    private static JsonObjectBuilder span(Span span) {
        return Json.createObjectBuilder()
                .add("from", time(span.from()))
                .add("to", time(span.to()))
                .add("millis", span.length().toMillis());
    }
}
