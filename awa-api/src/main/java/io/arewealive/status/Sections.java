package io.arewealive.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of all sections. Immutable.
 *
 * @param rows the rows by section; a section without an entry is empty
 */
public record Sections(Map<Section<?>, List<?>> rows) {

    /** No rows in any section. */
    public static final Sections EMPTY = new Sections(Map.of());

    /** Copies the map. */
    public Sections {
        rows = Map.copyOf(rows);
    }

    /** Returns the rows of a section. */
    @SuppressWarnings("unchecked") // with() puts rows of its type there
    public <T> List<T> of(Section<T> section) {
        return (List<T>) rows.getOrDefault(section, List.of());
    }

    /** Returns these sections, with the rows of one section replaced. */
    public <T> Sections with(Section<T> section, List<T> newRows) {
        if (newRows.isEmpty() && !rows.containsKey(section)) {
            return this;
        }
        Map<Section<?>, List<?>> all = new HashMap<>(rows);
        if (newRows.isEmpty()) {
            all.remove(section);
        } else {
            all.put(section, List.copyOf(newRows));
        }
        return new Sections(all);
    }
}
