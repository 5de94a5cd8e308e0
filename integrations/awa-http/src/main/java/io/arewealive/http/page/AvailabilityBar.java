package io.arewealive.http.page;

import io.arewealive.internal.history.NodeHistory;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A bar that shows the availability of a node, with one cell for each half hour or day (UTC). Up, down and unknown
 * cells differ in height as well as in color.
 */
enum AvailabilityBar {
    HOURS("24 hours", Duration.ofMinutes(30), 48),
    DAYS("90 days", Duration.ofDays(1), 90);

    /**
     * A cell is shown as unknown only if more than 1/20 of its time was unobserved, because every election leaves a
     * short unobserved gap.
     */
    private static final int UNKNOWN_FRACTION = 20;

    private final String label;
    private final Duration cellLength;
    private final int cellCount;

    enum Cell {
        UP,
        DOWN,
        UNKNOWN
    }

    AvailabilityBar(String label, Duration cellLength, int cellCount) {
        this.label = label;
        this.cellLength = cellLength;
        this.cellCount = cellCount;
    }

    Duration period() {
        return cellLength.multipliedBy(cellCount);
    }

    /** Returns the start time of the first cell, chosen so that the last cell contains {@code now}. */
    Instant start(Instant now) {
        long seconds = cellLength.toSeconds();
        return Instant.ofEpochSecond((Math.floorDiv(now.getEpochSecond(), seconds) + 1) * seconds)
                .minus(period());
    }

    List<Cell> cells(NodeHistory node, Instant now) {
        var known = new Span(node.since(), now);
        List<Cell> cells = new ArrayList<>();
        for (Instant from = start(now); cells.size() < cellCount; from = from.plus(cellLength)) {
            cells.add(cell(node, new Span(from, from.plus(cellLength)).within(known)));
        }
        return cells;
    }

    private static Cell cell(NodeHistory node, Span time) {
        if (!time.from().isBefore(time.to())) {
            return Cell.UNKNOWN;
        }
        for (Outage outage : node.outages()) {
            if (overlap(outage.span(), time)) {
                return Cell.DOWN;
            }
        }
        List<Span> unobserved = new ArrayList<>();
        for (Span span : node.unobserved()) {
            if (overlap(span, time)) {
                unobserved.add(span.within(time));
            }
        }
        return unobserved.isEmpty()
                        || Span.union(unobserved).multipliedBy(UNKNOWN_FRACTION).compareTo(time.length()) <= 0
                ? Cell.UP
                : Cell.UNKNOWN;
    }

    private static boolean overlap(Span one, Span other) {
        return one.from().isBefore(other.to()) && other.from().isBefore(one.to());
    }

    Element render(NodeHistory node, Instant now) {
        List<Cell> cells = cells(node, now);
        int outages = node.outages().size();
        Element bar = new Element("svg", "of" + cellCount)
                .set("viewBox", "0 0 " + cellCount + " 10")
                .set("preserveAspectRatio", "none")
                .set("role", "img")
                .set("aria-label", outages + (outages == 1 ? " outage in " : " outages in ") + label);
        addPath(bar, cells, Cell.UP, "good", 10);
        addPath(bar, cells, Cell.UNKNOWN, "idle", 1);
        addPath(bar, cells, Cell.DOWN, "bad", 5);
        Element line = new Element("p", "bar")
                .add(new Element("span").text(label))
                .add(bar)
                .add(new Element("b").text(percent(node)));
        // Show the unobserved time separately, because the percentage excludes it.
        if (node.unknown().toSeconds() > 0) {
            line.add(Cards.soft("excludes " + Times.length(node.unknown()) + " unobserved"));
        }
        return line;
    }

    /** Draws all cells of one kind. Adjacent cells are merged into one rectangle, which keeps the page small. */
    private static void addPath(Element bar, List<Cell> cells, Cell kind, String cssClass, int height) {
        var path = new StringBuilder();
        int first = 0;
        for (int i = 0; i <= cells.size(); i++) {
            if (i == cells.size() || cells.get(i) != kind) {
                if (i > first) {
                    path.append("M" + first + " 10v-" + height + "H" + i + "V10z");
                }
                first = i + 1;
            }
        }
        if (!path.isEmpty()) {
            bar.add(new Element("path", cssClass).set("d", path.toString()));
        }
    }

    /** Formats the availability as a percentage. Rounds down, so that a short outage is not displayed as 100 %. */
    private static String percent(NodeHistory node) {
        if (node.availability().isEmpty()) {
            return "unknown";
        }
        double percent = Math.floor(node.availability().getAsDouble() * 100) / 100;
        return percent == 100 ? "100 %" : String.format(Locale.ROOT, "%.2f %%", percent);
    }
}
