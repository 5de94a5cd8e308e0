package io.arewealive.standalone.text;

import static io.arewealive.standalone.text.JsonText.object;
import static io.arewealive.standalone.text.JsonText.objects;

import io.arewealive.event.Event;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.text.Printable;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Formats a leadership and the history of its elections. */
public final class LeadershipText {

    private LeadershipText() {}

    /**
     * Returns the leadership and its elections as lines of text.
     *
     * @param past the events of the last elections, the newest last
     */
    public static List<String> lines(LeadershipStatus leadership, List<Event> past) {
        List<String> lines = new ArrayList<>();
        add(lines, "name", List.of(leadership.name()));
        add(lines, "leader", List.of(leadership.leader().orElse("none")));
        leadership.problem().ifPresent(why -> add(lines, "problem", List.of(why)));
        leadership.since().ifPresent(since -> add(lines, "since", List.of(seconds(since))));
        leadership.token().ifPresent(token -> add(lines, "token", List.of(Long.toString(token))));
        add(lines, "candidates", List.of(String.join(", ", leadership.candidates())));
        add(lines, "why", leadership.reasons());
        add(
                lines,
                "events",
                past.stream()
                        .map(event -> event.number() + " " + seconds(event.time()) + " " + event.message())
                        .toList());
        return lines;
    }

    private static void add(List<String> lines, String what, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            lines.add(Printable.of(String.format("%-12s%s", i == 0 ? what : "", values.get(i))));
        }
    }

    private static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns the leadership and its elections as JSON. */
    public static JsonObject json(LeadershipStatus leadership, List<Event> past) {
        return Json.createObjectBuilder(object(LeadershipStatus.COLUMNS, leadership))
                .add("events", objects(Event.COLUMNS, past))
                .build();
    }
}
