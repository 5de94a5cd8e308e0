package io.arewealive.core.alerts.receivers;

/**
 * Formats a message for chat services that understand Markdown. User-supplied text is formatted as inline code, so that
 * it cannot create markup, links or mentions.
 */
final class ChatText {

    /** The number of characters reserved for AWA's own words around the user-supplied text. */
    private static final int RESERVE = 200;

    private ChatText() {}

    /** Formats a message with at most {@code limit} characters. A summary lists as many alerts as fit. */
    static String of(AlertMessage message, int limit) {
        int part = (limit - RESERVE) / 2;
        var text = new StringBuilder("AWA " + literal(message.cluster(), RESERVE / 2) + ", " + line(message, part));
        if (message.hasRemedy()) {
            text.append(" Remedy: ").append(literal(message.remedy(), part));
        }
        for (AlertMessage listed : message.listed()) {
            String line = "\n" + line(listed, part);
            if (line.length() > limit - text.length()) {
                break;
            }
            text.append(line);
        }
        return text.toString();
    }

    private static String line(AlertMessage message, int limit) {
        return message.headline() + ": " + literal(message.finding(), limit);
    }

    private static String literal(String text, int limit) {
        return "`" + shortened(withoutTags(text).replace('`', '\''), limit) + "`";
    }

    /**
     * Returns the text on one line, with angle brackets replaced by similar characters. Chat services evaluate tags
     * such as {@code <!channel>} even in inline code, and have no common way to escape them.
     */
    static String withoutTags(String text) {
        return AlertMessage.oneLine(text).replace('<', '‹').replace('>', '›');
    }

    static String shortened(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(limit - 1)) ? limit - 2 : limit - 1) + "…";
    }
}
