package io.arewealive.core.runtime;

/** The reason why a caller has received no reply from the node loop. */
public enum NoReply {
    /** The request was rejected, because the loop has stopped. */
    CLOSED("this node is closed or has failed (see its status)", "use another node"),
    /** The request was rejected, because the mailbox is full. */
    OVERLOADED("this node is overloaded", "try again"),
    /** The loop stopped while the caller was waiting. */
    CLOSED_WHILE_WAITING("this node was closed or has failed during the call", "use another node"),
    /** The caller was interrupted while it waited. */
    INTERRUPTED("the calling thread was interrupted", "try again"),
    /** The loop did not reply within the timeout of the request. */
    TIMEOUT("this node did not respond in time", "try again");

    private final String reason;
    private final String remedy;

    NoReply(String reason, String remedy) {
        this.reason = reason;
        this.remedy = remedy;
    }

    /** Returns the reason as human-readable text. */
    public String reason() {
        return reason;
    }

    /** Returns the reason and the remedy for a request that is safe to repeat. */
    public String message() {
        return reason + "; " + remedy;
    }

    /** Returns whether the loop may have received the request. */
    public boolean mayHaveEffect() {
        return this != CLOSED && this != OVERLOADED;
    }
}
