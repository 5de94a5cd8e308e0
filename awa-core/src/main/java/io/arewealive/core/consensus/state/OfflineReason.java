package io.arewealive.core.consensus.state;

/** Why a node is offline, as far as decisions depend on it. Messages and the replicated state contain the text. */
public enum OfflineReason {
    /** Its process is known to have ended. */
    PROCESS_ENDED("process ended"),
    /** It is a permanent node that left gracefully long ago. */
    DID_NOT_RETURN("left and did not return"),

    /** Any other reason; its text is only shown. */
    OTHER(""),
    /** It has been silent for too long. */
    UNREACHABLE("unreachable"),
    /** The leader has never heard it, so it may have ended long before. */
    NOT_HEARD("not heard by the leader");

    private final String text;

    OfflineReason(String text) {
        this.text = text;
    }

    /** Decodes a text. */
    public static OfflineReason of(String text) {
        for (OfflineReason each : values()) {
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
