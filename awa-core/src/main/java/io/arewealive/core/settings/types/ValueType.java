package io.arewealive.core.settings.types;

import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Parses and formats the values of a setting.
 *
 * @param rule describes the valid texts to the operator, for example {@code a port between 1 and 65535}
 * @param parser throws an {@link IllegalArgumentException} that names the value and the rule
 * @param printer formats a value canonically: equal values have the same text
 * @param free whether any text is valid, so that a secret may be part of it
 * @param normalizer converts notations that are common in other programs into one that the parser accepts
 * @param <T> the type of the value
 */
public record ValueType<T>(
        String rule,
        Function<String, T> parser,
        Function<T, String> printer,
        boolean free,
        UnaryOperator<String> normalizer) {

    /** The beginning of the rule of every list type. */
    static final String LIST_RULE = "a comma-separated list, each element ";

    /** Creates a type whose texts are parsed unchanged. */
    public ValueType(String rule, Function<String, T> parser, Function<T, String> printer, boolean free) {
        this(rule, parser, printer, free, UnaryOperator.identity());
    }

    /** Creates a type with a fixed format. Quotes around the whole text are ignored. */
    public ValueType(String rule, Function<String, T> parser, Function<T, String> printer) {
        this(rule, parser, printer, false, UsualForms::unquoted);
    }

    /** Returns the same type with another conversion of common notations. */
    ValueType<T> withNormalizer(UnaryOperator<String> other) {
        return new ValueType<>(rule, parser, printer, free, other);
    }

    /** Returns whether a value is a comma-separated list. */
    public boolean isList() {
        return rule.startsWith(LIST_RULE);
    }

    /**
     * Parses a text.
     *
     * @throws IllegalArgumentException if the text is invalid; the message contains the value and the rule
     */
    public T parse(String text) {
        return parser.apply(text);
    }

    /** Formats a value; equal values have the same text. */
    public String print(T value) {
        return printer.apply(value);
    }
}
