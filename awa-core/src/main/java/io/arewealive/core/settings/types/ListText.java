package io.arewealive.core.settings.types;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Parses and formats lists in settings. */
public final class ListText {

    private ListText() {}

    /**
     * Returns the elements of a comma-separated list. An escaped comma is part of the element; empty elements are
     * dropped.
     */
    public static List<String> split(String text) {
        return ValueTypes.split(text);
    }

    /** Returns a comma-separated list, with the escapes that {@link #split} needs to return the same elements. */
    public static String join(List<String> elements) {
        return elements.stream()
                .map(element -> element.replace("\\", "\\\\").replace(",", "\\,"))
                .collect(Collectors.joining(","));
    }

    /**
     * Parses a list of {@code NAME=VALUE} pairs into a map.
     *
     * @throws IllegalArgumentException if an element has another form; the message names the element
     */
    public static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new TreeMap<>();
        for (String each : split(text)) {
            int equals = each.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("\"" + each + "\" must be NAME=VALUE");
            }
            pairs.put(each.substring(0, equals), each.substring(equals + 1));
        }
        return pairs;
    }
}
