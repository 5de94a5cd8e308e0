package io.arewealive.core.consensus.step;

/** Why a connection or a message of a peer was refused, as far as decisions depend on it. */
public enum RefusalCause {
    /** The keys of the two sides do not match, or the peer has none. */
    KEYS("keys: "),
    /** The peer uses TLS, and this node has no keys. */
    NO_KEYS("no keys: "),
    /** The cluster of the peer has a different name. */
    ANOTHER_NAME("another name: "),
    /** The peer belongs to a different cluster of the same name. */
    ANOTHER_CLUSTER("another cluster: "),
    /** Anything else; its text is only shown. */
    OTHER(""),
    /** More connections were opened at once than this node accepts. */
    BUSY("too many connections: ");

    private final String prefix;

    RefusalCause(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the cause that a description begins with. */
    public static RefusalCause of(String description) {
        for (RefusalCause cause : values()) {
            if (cause != OTHER && description.startsWith(cause.prefix)) {
                return cause;
            }
        }
        return OTHER;
    }

    /** Returns the description of a refusal with this cause. */
    public String describe(String detail) {
        return prefix + detail;
    }
}
