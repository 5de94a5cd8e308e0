package io.arewealive.snmp.mib;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snmp4j.smi.Integer32;

/**
 * A textual convention with named values, numbered from 1.
 *
 * @param name the name of the convention
 * @param description the description, a sentence
 * @param values the values in the order of their numbers
 * @param <E> the type of the values
 */
record Enumeration<E extends Enum<E>>(String name, String description, List<E> values) {

    Enumeration {
        values = List.copyOf(values);
    }

    /** Returns the syntax for objects of this enumeration. The syntax encodes the name of a value as its number. */
    Syntax<String> words() {
        List<String> words = values.stream().map(Enumeration::word).toList();
        return new Syntax<>(name, word -> new Integer32(words.indexOf(word.toLowerCase(Locale.ROOT)) + 1));
    }

    /** Returns the values with their numbers in SMIv2 syntax, for example {@code online(2)}. */
    String listed() {
        return IntStream.range(0, values.size())
                .mapToObj(at -> word(values.get(at)) + "(" + (at + 1) + ")")
                .collect(Collectors.joining(", "));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
