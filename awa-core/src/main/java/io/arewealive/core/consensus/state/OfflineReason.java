package io.arewealive.core.consensus.state;

/**
 * The reasons why a node is offline that the code needs to tell apart. Messages and the replicated state contain the
 * text of a reason, not its constant.
 */
public enum OfflineReason {
    /** The node's process is known to have exited. */
    PROCESS_ENDED("process ended"),
    /** A permanent node left gracefully and did not return in time. */
    DID_NOT_RETURN("left and did not return"),

    /** Any other reason. Its text is only displayed. */
    OTHER(""),
    /** The node has been silent for too long. */
    UNREACHABLE("unreachable"),
    /** The leader has never heard from the node, so its process may have exited long ago. */
    NOT_HEARD("not heard by the leader");

    private final String text;

    OfflineReason(String text) {
        this.text = text;
    }

    /** Returns the reason with this text, or {@link #OTHER} if there is none. */
    public static OfflineReason of(String text) {
        for (OfflineReason each : values()) {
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
