package io.arewealive.kv;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The comparison of a conditional write.
 *
 * <p>Two numbers are compared as numbers ({@code 10} is greater than {@code 9}, and {@code 1.0} equals {@code 1}),
 * everything else by its bytes. The operators that begin with a dash accept only numbers and yield false for anything
 * else; the others also accept text.
 */
public enum Operator {
    /** Equal. */
    EQUAL("=", false),
    /** Not equal. */
    NOT_EQUAL("!=", false),
    /** Less than; text is compared bytewise. */
    BEFORE("<", false),
    /** Less than or equal. */
    NOT_AFTER("<=", false),
    /** Greater than. */
    AFTER(">", false),
    /** Greater than or equal. */
    NOT_BEFORE(">=", false),
    /** Equal numbers. */
    NUMBER_EQUAL("-eq", true),
    /** Different numbers. */
    NUMBER_NOT_EQUAL("-ne", true),
    /** A smaller number. */
    NUMBER_LESS("-lt", true),
    /** A smaller or equal number. */
    NUMBER_LESS_OR_EQUAL("-le", true),
    /** A greater number. */
    NUMBER_GREATER("-gt", true),
    /** A greater or equal number. */
    NUMBER_GREATER_OR_EQUAL("-ge", true);

    /** Longer texts do not count as numbers. This limits the cost of a comparison. */
    private static final int MAX_NUMBER = 64;

    private static final int MAX_EXPONENT = 400;

    private final String sign;
    private final boolean numbersOnly;

    Operator(String sign, boolean numbersOnly) {
        this.sign = sign;
        this.numbersOnly = numbersOnly;
    }

    /** Returns the symbol, for example {@code -lt}. */
    public String sign() {
        return sign;
    }

    /** Returns whether the operator accepts only numbers. */
    public boolean numbersOnly() {
        return numbersOnly;
    }

    /**
     * Returns the operator with this symbol.
     *
     * @throws IllegalArgumentException if there is none; the message lists all operators
     */
    public static Operator of(String sign) {
        return Arrays.stream(values())
                .filter(operator -> operator.sign.equals(sign))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no operator \"" + sign + "\"; the operators are "
                                + Arrays.stream(values()).map(Operator::sign).collect(Collectors.joining(" "))));
    }

    /**
     * Evaluates the comparison.
     *
     * @param current the current value, on the left
     * @param operand the operand, on the right
     */
    public boolean holds(KvValue current, KvValue operand) {
        Optional<BigDecimal> left = number(current);
        Optional<BigDecimal> right = number(operand);
        if (left.isPresent() && right.isPresent()) {
            return matches(left.get().compareTo(right.get()));
        }
        return !numbersOnly && matches(java.util.Arrays.compareUnsigned(current.bytes(), operand.bytes()));
    }

    private boolean matches(int order) {
        return switch (this) {
            case EQUAL, NUMBER_EQUAL -> order == 0;
            case NOT_EQUAL, NUMBER_NOT_EQUAL -> order != 0;
            case BEFORE, NUMBER_LESS -> order < 0;
            case NOT_AFTER, NUMBER_LESS_OR_EQUAL -> order <= 0;
            case AFTER, NUMBER_GREATER -> order > 0;
            case NOT_BEFORE, NUMBER_GREATER_OR_EQUAL -> order >= 0;
        };
    }

    /**
     * Parses a value as a decimal number with optional sign, decimal point and exponent; empty if it is not a number.
     */
    public static Optional<BigDecimal> number(KvValue value) {
        if (value.size() == 0 || value.size() > MAX_NUMBER) {
            return Optional.empty();
        }
        String text = value.text();
        if (!List.of('-', '+', '.').contains(text.charAt(0)) && !Character.isDigit(text.charAt(0))) {
            return Optional.empty();
        }
        try {
            var number = new BigDecimal(text);
            return Math.abs((long) number.scale()) > MAX_EXPONENT ? Optional.empty() : Optional.of(number);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
