package io.arewealive.jconsole;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.AttributeList;
import javax.management.openmbean.CompositeData;

/**
 * Gives typed access to the attributes of an MBean, or to the items of a row.
 *
 * <p>The accessors throw an {@link IllegalArgumentException} for a missing value, because a default could make a
 * cluster look healthy.
 */
final class Items {

    private final Map<String, Object> values = new HashMap<>();

    Items(AttributeList attributes) {
        attributes.asList().forEach(attribute -> values.put(attribute.getName(), attribute.getValue()));
    }

    Items(CompositeData row) {
        row.getCompositeType().keySet().forEach(name -> values.put(name, row.get(name)));
    }

    String text(String name) {
        return get(name, String.class);
    }

    /** Returns whether the node provides a value. Older versions of AWA provide fewer values. */
    boolean has(String name) {
        return values.containsKey(name);
    }

    String textOr(String name, String ifMissing) {
        return has(name) ? text(name) : ifMissing;
    }

    /** Returns the elements of a string array as one comma-separated string. */
    String texts(String name) {
        return String.join(", ", get(name, String[].class));
    }

    long number(String name) {
        return get(name, Number.class).longValue();
    }

    boolean flag(String name) {
        return get(name, Boolean.class);
    }

    /** Returns a time in UTC without fractions of a second, or an empty string if the time is unknown. */
    String time(String name) {
        String time = text(name);
        return time.isEmpty()
                ? ""
                : Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    List<Items> rows(String name) {
        return Stream.of(get(name, CompositeData[].class)).map(Items::new).toList();
    }

    private <T> T get(String name, Class<T> type) {
        Object value = values.get(name);
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException("the value " + name + " is missing or has an unexpected type");
        }
        return type.cast(value);
    }
}
