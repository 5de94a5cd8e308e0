package io.arewealive.core.settings.types;

import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Parses and formats the values of a setting.
 *
 * @param rule describes the valid values to the operator, for example {@code a port between 1 and 65535}
 * @param parser parses a text, or throws an {@link IllegalArgumentException} that names the value and the rule
 * @param printer formats a value canonically, so that equal values have the same text
 * @param free whether the value is free-form text, which may contain a secret
 * @param normalizer converts notations that are common in other programs into a notation that the parser accepts
 * @param <T> the type of the value
 */
public record ValueType<T>(
        String rule,
        Function<String, T> parser,
        Function<T, String> printer,
        boolean free,
        UnaryOperator<String> normalizer) {

    /** The prefix of the rule of every list type, by which {@link #isList} recognizes lists. */
    static final String LIST_RULE = "a comma-separated list, each element ";

    /** Creates a type without a normalizer. */
    public ValueType(String rule, Function<String, T> parser, Function<T, String> printer, boolean free) {
        this(rule, parser, printer, free, UnaryOperator.identity());
    }

    /** Creates a type with a fixed format. Quotes around the whole text are ignored. */
    public ValueType(String rule, Function<String, T> parser, Function<T, String> printer) {
        this(rule, parser, printer, false, UsualForms::unquoted);
    }

    /** Returns a copy of this type with another normalizer. */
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
