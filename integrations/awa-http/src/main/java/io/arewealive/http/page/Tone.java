package io.arewealive.http.page;

import io.arewealive.internal.show.Words;
import io.arewealive.status.Severity;

/**
 * The visual rating of a state, from worst to best. Each tone has a color and a symbol, and is always shown with a
 * word, so that no meaning depends on color alone.
 */
enum Tone {
    BAD("✕"),
    WARN("▲"),
    IDLE("–"),
    GOOD("✓");

    private final String symbol;

    Tone(String symbol) {
        this.symbol = symbol;
    }

    static Tone of(Severity severity) {
        return switch (severity) {
            case CRITICAL -> BAD;
            case WARNING -> WARN;
            case INFO -> IDLE;
        };
    }

    static Tone worse(Tone one, Tone other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    String symbol() {
        return symbol;
    }

    String cssClass() {
        return Words.of(this);
    }

    /**
     * Returns an element that shows the word in this tone. The style sheet adds the symbol, which screen readers skip.
     */
    Element mark(String word) {
        return new Element("span", "mark " + cssClass()).text(word);
    }
}
