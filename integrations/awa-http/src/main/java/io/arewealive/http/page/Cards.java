package io.arewealive.http.page;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Building blocks that the sections of the page share. */
final class Cards {

    private static final int VISIBLE_ROWS = 8;
    private static final int MAX_ITEMS = 500;

    private Cards() {}

    /** A row of a table. Rows with a worse tone come first. */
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

    /** Returns the first cell of a row: a name, and a remark in a lighter color. */
    static Element name(String name, String remark) {
        return new Element("th").set("scope", "row").text(name).add(soft(remark));
    }

    static Element soft(String text) {
        return new Element("small").text(text);
    }

    static Element table(String id, String heading, List<String> columns, List<Row> rows) {
        List<Element> sorted = rows.stream()
                .sorted(Comparator.comparing(Row::tone))
                .map(row -> new Element("tr").addAll(row.cells()))
                .toList();
        Element head = new Element("tr");
        columns.forEach(column -> head.add(new Element("th").set("scope", "col").text(column)));
        long urgent = rows.stream()
                .filter(row -> row.tone().compareTo(Tone.WARN) <= 0)
                .count();
        String more = urgent > VISIBLE_ROWS ? "more" : "more without a problem";
        return addFolded(
                card(id, heading),
                sorted,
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
