package io.arewealive.standalone.text;

import io.arewealive.kv.KvValue;
import java.util.Locale;

/**
 * Escapes values for output on a terminal: control characters, characters that change the text direction, and binary
 * data appear as {@code \x1b} or {@code \u202e}. Only for people; programs receive the original bytes.
 */
public final class Escaped {

    private static final int MAX_CHARACTERS = 120;
    private static final int BYTE = 0xff;

    private Escaped() {}

    /** Returns the whole value, escaped. Newlines and tabs are harmless, and are kept. */
    public static String lines(KvValue value) {
        return value.utf8().map(text -> escape(text, true)).orElseGet(() -> bytes(value.bytes()));
    }

    /** Returns the beginning of the value, escaped to fit on one line. */
    public static String line(KvValue value) {
        String text = value.utf8().orElseGet(() -> bytes(value.bytes()));
        if (text.codePointCount(0, text.length()) <= MAX_CHARACTERS) {
            return escape(text, false);
        }
        return escape(text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)), false) + "… (" + value.size()
                + " bytes)";
    }

    private static String escape(String text, boolean lines) {
        var escaped = new StringBuilder();
        text.codePoints().forEach(point -> {
            if (lines && (point == '\n' || point == '\t')) {
                escaped.appendCodePoint(point);
            } else if (point == '\n') {
                escaped.append("\\n");
            } else if (Character.isISOControl(point)) {
                escaped.append(String.format(Locale.ROOT, "\\x%02x", point));
            } else if (changesDirection(point)) {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", point));
            } else {
                escaped.appendCodePoint(point);
            }
        });
        return escaped.toString();
    }

    /** Returns whether a character is invisible and can change the displayed order of the text. */
    private static boolean changesDirection(int point) {
        return Character.getType(point) == Character.FORMAT || point == '\u2028' || point == '\u2029';
    }

    private static String bytes(byte[] bytes) {
        var text = new StringBuilder();
        for (byte each : bytes) {
            boolean plain = each >= ' ' && each < 0x7f;
            text.append(plain ? Character.toString(each) : String.format(Locale.ROOT, "\\x%02x", each & BYTE));
        }
        return text.toString();
    }
}
