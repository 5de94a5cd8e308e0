package io.arewealive.jmx.open;

import java.util.Map;
import java.util.TreeMap;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.OpenDataException;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;

/**
 * Converts a map of strings to open data. The layout is the same as for maps in MXBeans, so that JMX clients recognize
 * the data as a map.
 */
final class Pairs {

    private static final Shape<Map.Entry<String, String>> ENTRY_SHAPE = Shape.<Map.Entry<String, String>>named(
                    "Pair", "A key and its value.")
            .with(Field.text("key", "The name of the value.", Map.Entry::getKey))
            .with(Field.text("value", "The value itself.", Map.Entry::getValue))
            .build();

    static final TabularType TYPE = tabularType();

    private Pairs() {}

    static TabularData of(Map<String, String> map) {
        var table = new TabularDataSupport(TYPE);
        map.entrySet().forEach(entry -> table.put(ENTRY_SHAPE.row(entry)));
        return table;
    }

    static Map<String, String> read(TabularData table) {
        var map = new TreeMap<String, String>();
        for (Object value : table.values()) {
            var row = Row.of((CompositeData) value);
            map.put(row.text("key"), row.text("value"));
        }
        return map;
    }

    private static TabularType tabularType() {
        try {
            return new TabularType("Pairs", "Values by key.", ENTRY_SHAPE.type(), new String[] {"key"});
        } catch (OpenDataException e) {
            throw new IllegalStateException("cannot create the type of a map", e);
        }
    }
}
