package io.arewealive.jconsole;

import java.awt.Color;

/** The visual rating of a row or a problem. Each tone has a symbol, so that no meaning depends on color alone. */
enum Tone {
    BAD("✕", 0xC62828),
    WARN("▲", 0xA86400),
    IDLE("–", 0x62656E),
    GOOD("✓", 0x1B7F3B);

    private final String symbol;
    private final int rgb;

    Tone(String symbol, int rgb) {
        this.symbol = symbol;
        this.rgb = rgb;
    }

    static Tone ofSeverity(String severity) {
        return switch (severity) {
            case "info" -> IDLE;
            case "critical" -> BAD;
            default -> WARN;
        };
    }

    static Tone worse(Tone one, Tone other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    /** Returns whether this tone needs attention, and is therefore shown in its color. */
    boolean isAlarming() {
        return this == BAD || this == WARN;
    }

    Color color() {
        return new Color(rgb);
    }

    /** Returns the text with the symbol before it. */
    String mark(String text) {
        return symbol + " " + text;
    }
}
