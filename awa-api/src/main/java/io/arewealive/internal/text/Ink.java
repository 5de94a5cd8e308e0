package io.arewealive.internal.text;

/** Text styles of a terminal. */
public enum Ink {
    /** The default color. */
    PLAIN(""),
    /** All is well. */
    GREEN("32"),
    /** Needs attention. */
    YELLOW("33"),
    /** A failure. */
    RED("31"),
    /** Less important. */
    DIM("2"),
    /** A heading. */
    BOLD("1");

    private final String code;

    Ink(String code) {
        this.code = code;
    }

    /** Returns the text in this style, or unchanged if colors are off. */
    public String write(String text, boolean colours) {
        return !colours || code.isEmpty() || text.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
    }
}
