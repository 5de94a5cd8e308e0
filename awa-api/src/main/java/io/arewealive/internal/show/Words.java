package io.arewealive.internal.show;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts enum constants to lowercase words and back, for example {@code NO_SUCH_NODE} to {@code no-such-node}. */
public final class Words {

    private Words() {}

    /** Returns the word for a constant. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the constant for a word.
     *
     * @throws IllegalArgumentException if no constant matches; the message lists the valid words
     */
    public static <E extends Enum<E>> E parse(Class<E> type, String what, String word) {
        E[] constants = type.getEnumConstants();
        for (E constant : constants) {
            if (constant.name().replace('_', '-').equalsIgnoreCase(word)) {
                return constant;
            }
        }
        throw new IllegalArgumentException(what + " \"" + word + "\" must be one of "
                + Arrays.stream(constants).map(Words::of).collect(Collectors.joining(", ")));
    }
}
