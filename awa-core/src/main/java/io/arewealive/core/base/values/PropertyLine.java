package io.arewealive.core.base.values;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A property in a settings file or a package file. Decode its parts with {@link #text} or {@link #command}.
 *
 * <p>{@link java.util.Properties} is not used, because it drops the backslashes that a shell needs.
 *
 * @param key the key as written
 * @param value the value as written, with continued lines joined
 * @param number the number of the line on which the property begins
 */
public record PropertyLine(String key, String value, int number) {
    private static final Pattern PROPERTY =
            Pattern.compile("((?:[^\\s=:\\\\]++|\\\\.)*+)\\s*+[=:]?\\s*+(.*)", Pattern.DOTALL);

    private static final Pattern COMMAND_ESCAPE = Pattern.compile("\\\\(\\\\|u\\p{XDigit}{4})");
    private static final Pattern TEXT_ESCAPE = Pattern.compile("\\\\([\\\\tnrf :=#!'\"]|u(?:\\p{XDigit}{4})?)");

    /**
     * Returns the properties of a file in their order.
     *
     * @param isLenient whether a continued line may be followed by spaces, comments and empty lines, as in Commons Configuration
     */
    public static List<PropertyLine> parse(String file, boolean isLenient) {
        List<PropertyLine> properties = new ArrayList<>();
        List<String> lines = file.lines()
                .map(line -> isLenient ? line.trim() : line.stripLeading())
                .toList();
        var joined = new StringBuilder();
        int first = 0;
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (isComment(line) && (first == 0 || isLenient)) {
                continue;
            }
            first = first == 0 ? number : first;
            if (isContinued(line)) {
                joined.append(line, 0, line.length() - 1);
            } else {
                properties.add(split(joined + line, first));
                joined.setLength(0);
                first = 0;
            }
        }
        if (first != 0) {
            properties.add(split(joined.toString(), first));
        }
        return properties;
    }

    /** Decodes a shell command. Only a doubled backslash and a Unicode escape are replaced. */
    public static String command(String written) {
        return COMMAND_ESCAPE.matcher(written).replaceAll(PropertyLine::unescape);
    }

    /**
     * Decodes a key, or a value that is not a command. A backslash that starts no escape sequence is kept.
     *
     * @throws IllegalArgumentException if a Unicode escape is incomplete
     */
    public static String text(String written) {
        return TEXT_ESCAPE.matcher(written).replaceAll(PropertyLine::unescape);
    }

    private static String unescape(MatchResult escape) {
        String sequence = escape.group(1);
        return Matcher.quoteReplacement(
                switch (sequence) {
                    case "t" -> "\t";
                    case "n" -> "\n";
                    case "r" -> "\r";
                    case "f" -> "\f";
                    case "u" ->
                        throw new IllegalArgumentException(
                                "a backslash followed by u starts a Unicode escape; write a literal backslash twice");
                    default ->
                        sequence.length() == 1
                                ? sequence
                                : Character.toString(Integer.parseInt(sequence.substring(1), 16));
                });
    }

    private static boolean isComment(String line) {
        return line.isEmpty() || line.startsWith("#") || line.startsWith("!");
    }

    private static boolean isContinued(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static PropertyLine split(String line, int number) {
        Matcher property = PROPERTY.matcher(line);
        if (!property.matches()) {
            throw new AssertionError("the pattern matches every line");
        }
        return new PropertyLine(property.group(1), property.group(2), number);
    }
}
