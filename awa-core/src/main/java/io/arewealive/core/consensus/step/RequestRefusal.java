package io.arewealive.core.consensus.step;

/**
 * The reasons for refusing another node's request that the code needs to tell apart. The reply contains the text of the
 * reason.
 */
public enum RequestRefusal {
    /** The node is overloaded or shutting down, and has not called the handler. */
    BUSY("too many questions wait there"),
    /** Any other reason. Its text is only displayed. */
    OTHER("");

    private final String text;

    RequestRefusal(String text) {
        this.text = text;
    }

    /** Returns the reason with this text, or {@link #OTHER} if there is none. */
    public static RequestRefusal of(String text) {
        for (RequestRefusal each : values()) {
            if (each.text.equals(text)) {
                return each;
            }
        }
        return OTHER;
    }

    /** Returns the text that represents this reason. Other versions compare the text, so it must not change. */
    public String text() {
        return text;
    }
}
