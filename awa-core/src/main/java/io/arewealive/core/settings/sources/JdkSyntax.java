package io.arewealive.core.settings.sources;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses properties with the JDK, but in the dialect of Commons Configuration: lines are trimmed, a comment may
 * interrupt a continued line, and a backslash before an ordinary character is kept.
 */
final class JdkSyntax implements PropertySyntax {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.?)", Pattern.DOTALL);
    private static final String ESCAPED = "rftnu:#=!\\'\"";

    @Override
    public void parse(String text, Listener listener) throws IOException {
        List<String> lines = text.lines().map(String::trim).toList();
        var joined = new StringBuilder();
        int first = 0;
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (isComment(line)) {
                continue;
            }
            first = first == 0 ? number : first;
            if (isContinued(line)) {
                joined.append(line, 0, line.length() - 1);
            } else {
                report(joined + line, first, listener);
                joined.setLength(0);
                first = 0;
            }
        }
    }

    static boolean isComment(String line) {
        String text = line.trim();
        return text.isEmpty() || text.startsWith("#") || text.startsWith("!");
    }

    private static boolean isContinued(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static void report(String line, int number, Listener listener) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(ESCAPE.matcher(line).replaceAll(JdkSyntax::forJdk)));
        } catch (IllegalArgumentException e) {
            throw new IOException(e);
        }
        properties.forEach((key, value) -> listener.property(key.toString(), value.toString(), number));
    }

    private static String forJdk(MatchResult escape) {
        String character = escape.group(1);
        if (character.equals("b")) {
            return "\b";
        }
        boolean isKnown = !character.isEmpty() && ESCAPED.contains(character);
        return Matcher.quoteReplacement((isKnown ? "" : "\\") + escape.group());
    }
}
