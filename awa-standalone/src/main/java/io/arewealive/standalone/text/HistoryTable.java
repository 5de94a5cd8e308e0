package io.arewealive.standalone.text;

import io.arewealive.internal.history.History;
import io.arewealive.internal.history.NodeHistory;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.PlacementHistory;
import io.arewealive.internal.history.PlacementPeriod;
import io.arewealive.internal.history.PlacementPeriod.Place;
import io.arewealive.internal.history.Span;
import io.arewealive.internal.text.Printable;
import io.arewealive.internal.text.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * Formats a history as text: first the availability and outages of the nodes, then the availability and placements of
 * packages, leaderships, services and checks.
 */
public final class HistoryTable {

    private HistoryTable() {}

    /** Returns the lines of the whole history. */
    public static List<String> lines(History history, boolean colors) {
        List<String> lines = new ArrayList<>();
        boolean all = !history.known().isAfter(history.asked());
        lines.add("From " + time(history.known()) + " to " + time(history.until())
                + (all ? "" : "; no earlier events are available"));
        if (!history.nodes().isEmpty()) {
            lines.addAll(nodes(history).lines(colors));
        }
        boolean any = history.nodes().stream().anyMatch(node -> !node.outages().isEmpty());
        if (any || !history.unwatched().isEmpty()) {
            lines.add("");
            lines.addAll(outages(history).lines(colors));
        }
        if (!history.places().isEmpty()) {
            if (!history.nodes().isEmpty()) {
                lines.add("");
            }
            lines.addAll(places(history).lines(colors));
            lines.add("");
            lines.addAll(stays(history).lines(colors));
        }
        return lines;
    }

    private static TextTable places(History history) {
        var table = new TextTable("Name", "Availability", "Outages", "Down", "Unknown", "Since");
        for (PlacementHistory place : history.places()) {
            table.row(
                    place.name(),
                    availability(place.availability(), place.unknown()),
                    Long.toString(place.outages()),
                    length(place.down()),
                    length(place.unknown()),
                    time(place.since()));
        }
        return table;
    }

    private static TextTable stays(History history) {
        var table = new TextTable("Name", "Node", "From", "To", "Duration", "Reason");
        for (PlacementHistory place : history.places()) {
            for (PlacementPeriod stay : place.periods()) {
                if (place.isService() && stay.place() == Place.SOMEWHERE) {
                    continue;
                }
                table.row(
                        place.name(),
                        where(stay),
                        time(stay.span().from()),
                        stay.over() ? time(stay.span().to()) : "now",
                        length(stay.span().length()),
                        Printable.of(stay.reason()));
            }
        }
        return table;
    }

    private static String where(PlacementPeriod stay) {
        return switch (stay.place()) {
            case SOMEWHERE -> stay.node();
            case NOWHERE -> "(down)";
            case STOPPED -> "(stopped)";
        };
    }

    private static TextTable nodes(History history) {
        var table = new TextTable("Name", "Availability", "Outages", "Down", "Unknown", "Since");
        for (NodeHistory node : history.nodes()) {
            table.row(
                    node.name(),
                    availability(node.availability(), node.unknown()),
                    Integer.toString(node.outages().size()),
                    length(node.down()),
                    length(node.unknown()),
                    time(node.since()));
        }
        return table;
    }

    private static TextTable outages(History history) {
        var table = new TextTable("Node", "From", "To", "Duration", "Reason");
        for (NodeHistory node : history.nodes()) {
            for (Outage outage : node.outages()) {
                table.row(
                        node.name(),
                        time(outage.span().from()),
                        outage.over() ? time(outage.span().to()) : "now",
                        length(outage.span().length()),
                        Printable.of(outage.reason()));
            }
        }
        for (Span span : history.unwatched()) {
            table.row("(all)", time(span.from()), time(span.to()), length(span.length()), "unknown: no leader");
        }
        return table;
    }

    /**
     * Formats the availability, followed by the unobserved time if there is any. The percentage excludes unobserved
     * time, which may hide an outage.
     */
    private static String availability(OptionalDouble percent, Duration unobserved) {
        boolean isPartial = percent.isPresent() && unobserved.toSeconds() > 0;
        return percent(percent) + (isPartial ? " (" + length(unobserved) + " unobserved)" : "");
    }

    /** Formats a percentage, rounded down, because rounding up to 100 % would hide an outage. */
    private static String percent(OptionalDouble percent) {
        return percent.isPresent()
                ? String.format(Locale.ROOT, "%.3f %%", Math.floor(percent.getAsDouble() * 1_000) / 1_000)
                : "-";
    }

    static String length(Duration length) {
        long seconds = length.toSeconds();
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%d.%ds", seconds, length.toMillisPart() / 100);
        }
        if (seconds < 60) {
            return seconds + "s";
        }
        if (seconds < 3_600) {
            return length.toMinutes() + "m " + length.toSecondsPart() + "s";
        }
        return seconds < 86_400
                ? length.toHours() + "h " + length.toMinutesPart() + "m"
                : length.toDays() + "d " + length.toHoursPart() + "h";
    }

    private static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
