package io.arewealive.core.fleet.command;

import java.util.Locale;

/**
 * Converts hand-typed JSON to strict JSON. Strings may use single quotes, names and simple words may be unquoted, lists
 * may have a trailing comma, and comments begin with {@code #}. This matches the "relaxed" mode of Perl's JSON module,
 * with single quotes and bare keys enabled. Other errors are passed through, so that the parser reports them.
 */
final class RelaxedJson {

    private final String text;
    private final StringBuilder strict = new StringBuilder();
    private int position;

    private RelaxedJson(String text) {
        this.text = text;
    }

    /** Converts a text to strict JSON. */
    static String strict(String text) {
        var reading = new RelaxedJson(text);
        while (reading.position < text.length()) {
            reading.next();
        }
        return reading.strict.toString();
    }

    private void next() {
        char now = text.charAt(position);
        if (now == '"' || now == '\'') {
            quoted(now);
        } else if (now == '#') {
            int end = text.indexOf('\n', position);
            position = end < 0 ? text.length() : end;
        } else if (now == ',') {
            comma();
        } else if (isWord(now)) {
            word();
        } else {
            strict.append(now);
            position++;
        }
    }

    private void quoted(char quote) {
        strict.append('"');
        position++;
        while (position < text.length() && text.charAt(position) != quote) {
            char now = text.charAt(position++);
            if (now == '\\' && position < text.length()) {
                char escaped = text.charAt(position++);
                strict.append(escaped == '\'' ? "'" : "\\" + escaped);
            } else if (now == '"') {
                strict.append("\\\"");
            } else if (now < ' ') {
                strict.append(String.format(Locale.ROOT, "\\u%04x", (int) now));
            } else {
                strict.append(now);
            }
        }
        if (position < text.length()) {
            strict.append('"'); // close only a terminated string, so that the parser reports a missing quote
            position++;
        }
    }

    /** Copies a comma, unless it is a trailing comma in a list or an object. */
    private void comma() {
        int behind = position + 1;
        while (behind < text.length() && Character.isWhitespace(text.charAt(behind))) {
            behind++;
        }
        boolean isLast = behind < text.length()
                && (text.charAt(behind) == '}' || text.charAt(behind) == ']')
                && !strict.toString().stripTrailing().matches("(?s).*[\\[{,:]");
        strict.append(isLast ? "" : ",");
        position++;
    }

    private static boolean isWord(char letter) {
        return Character.isLetterOrDigit(letter) || "_-+.$".indexOf(letter) >= 0;
    }

    private void word() {
        int begin = position;
        while (position < text.length() && isWord(text.charAt(position))) {
            position++;
        }
        String word = text.substring(begin, position);
        boolean isValue = word.matches("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
        strict.append(isValue && !isName() ? word : '"' + word + '"');
    }

    /** Returns true if the word just read is a field name, that is, if the next non-blank character is a colon. */
    private boolean isName() {
        int behind = position;
        while (behind < text.length() && Character.isWhitespace(text.charAt(behind))) {
            behind++;
        }
        return behind < text.length() && text.charAt(behind) == ':';
    }
}
