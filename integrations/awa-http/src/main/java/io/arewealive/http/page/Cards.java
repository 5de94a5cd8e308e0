package io.arewealive.http.page;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Building blocks that the sections of the page share. */
final class Cards {

    private static final int VISIBLE_ROWS = 8;
    private static final int MAX_ITEMS = 500;

    private Cards() {}

    /** A row of a table. */
    record Row(Tone tone, List<Element> cells) {}

    /** Returns a section with a heading. The page script replaces a whole section when its content changes. */
    static Element card(String id, String heading) {
        return new Element("section", "card").set("id", id).add(new Element("h2").text(heading));
    }

    static Element cell(String text) {
        return new Element("td").text(text);
    }

    static Element cell(Element content) {
        return new Element("td").add(content);
    }

    /** Returns a cell with a time and its distance from now, or with a dash. */
    static Element time(Optional<Instant> time) {
        return time.map(Times::withDistance).map(Cards::cell).orElseGet(() -> cell("–"));
    }

    /** Returns the first cell of a row: a name, and a remark in a lighter color. */
    static Element name(String name, String remark) {
        return new Element("th").set("scope", "row").text(name).add(soft(remark));
    }

    static Element soft(String text) {
        return new Element("small").text(text);
    }

    /** Returns a table in which rows with a worse tone come first. */
    static Element table(String id, String heading, List<String> columns, List<Row> rows) {
        long urgent = rows.stream()
                .filter(row -> row.tone().compareTo(Tone.WARN) <= 0)
                .count();
        return tableInOrder(
                id,
                heading,
                columns,
                rows.stream().sorted(Comparator.comparing(Row::tone)).toList(),
                urgent > VISIBLE_ROWS ? "more" : "more without a problem");
    }

    /**
     * Returns a table that keeps the order of the rows.
     *
     * @param more the text that follows the row count in the label of the collapsed part
     */
    static Element tableInOrder(String id, String heading, List<String> columns, List<Row> rows, String more) {
        Element head = new Element("tr");
        columns.forEach(column -> head.add(new Element("th").set("scope", "col").text(column)));
        return addFolded(
                card(id, heading),
                rows.stream().map(row -> new Element("tr").addAll(row.cells())).toList(),
                VISIBLE_ROWS,
                more,
                some -> new Element("table").add(head).addAll(some));
    }

    /**
     * Appends the first {@code visible} items to the card, and puts the remaining items in a collapsed part that the
     * reader can expand.
     *
     * @param more the text that follows the item count in the label of the collapsed part
     */
    static Element addFolded(
            Element card, List<Element> items, int visible, String more, Function<List<Element>, Element> container) {
        card.add(container.apply(items.subList(0, Math.min(visible, items.size()))));
        if (items.size() > visible) {
            Element details = new Element("details")
                    .add(new Element("summary").text((items.size() - visible) + " " + more))
                    .add(container.apply(items.subList(visible, Math.min(MAX_ITEMS, items.size()))));
            if (items.size() > MAX_ITEMS) {
                details.add(soft("The last " + (items.size() - MAX_ITEMS) + " are only in status.json."));
            }
            card.add(details);
        }
        return card;
    }
}
