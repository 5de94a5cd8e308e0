package io.arewealive.core.node;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Rewrites the commands and options of the launcher in a message.
 *
 * @param rules in the order in which they are applied
 */
record Replacements(List<Rule> rules) implements UnaryOperator<String> {
    record Rule(Pattern original, String replacement) {}

    /** Creates a rule from a regular expression and its replacement, which may refer to groups. */
    static Rule rule(String original, String replacement) {
        return new Rule(Pattern.compile(original), replacement);
    }

    @Override
    public String apply(String message) {
        String text = message;
        if (text.contains("awa ") || text.contains("--")) {
            for (Rule rule : rules) {
                text = rule.original().matcher(text).replaceAll(rule.replacement());
            }
        }
        return text;
    }
}
