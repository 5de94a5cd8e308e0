package io.arewealive.core.consensus.step;

/** Why a node refused a request of another node, as far as decisions depend on it. The reply contains the text. */
public enum RequestRefusal {
    /** The node is overloaded or shutting down, and has not called the handler. */
    BUSY("too many questions wait there"),
    /** Anything else; its text is only shown. */
    OTHER("");

    private final String text;

    RequestRefusal(String text) {
        this.text = text;
    }

    /** Decodes a text. */
    public static RequestRefusal of(String text) {
        for (RequestRefusal each : values()) {
            if (each.text.equals(text)) {
                return each;
            }
        }
        return OTHER;
    }

    /** Returns the encoded form. Other versions compare it, so it must not change. */
    public String text() {
        return text;
    }
}
