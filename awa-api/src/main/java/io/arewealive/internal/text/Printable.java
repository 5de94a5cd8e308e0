package io.arewealive.internal.text;

/**
 * Makes text from other sources safe to print: a name or a message must not be able to control the reader's terminal.
 */
public final class Printable {

    private Printable() {}

    /** Returns the text with every control character replaced by a space. */
    public static String of(String text) {
        return text.codePoints().noneMatch(Character::isISOControl)
                ? text
                : text.codePoints()
                        .map(c -> Character.isISOControl(c) ? ' ' : c)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
    }
}
