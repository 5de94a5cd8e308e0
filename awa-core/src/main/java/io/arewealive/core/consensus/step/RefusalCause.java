package io.arewealive.core.consensus.step;

/** The reasons for refusing a peer's connection or message that the code needs to tell apart. */
public enum RefusalCause {
    /** The TLS keys of the two sides do not match, or the peer has none. */
    KEYS("keys: "),
    /** The peer uses TLS, and this node has no keys. */
    NO_KEYS("no keys: "),
    /** The cluster of the peer has a different name. */
    ANOTHER_NAME("another name: "),
    /** The peer belongs to a different cluster of the same name. */
    ANOTHER_CLUSTER("another cluster: "),
    /** Any other cause. Its description is only displayed. */
    OTHER(""),
    /** More connections were opened at once than this node accepts. */
    BUSY("too many connections: "),
    /** The peer runs as another user of this host, and this node has no keys. */
    ANOTHER_USER("another user: "),
    /** The peer runs a version of AWA that is too old to form a cluster with this node. */
    OLD_VERSION("unsupported version of AWA: "),
    /** The cluster does not admit the peer, for example because its name is taken. */
    JOIN("cannot join: ");

    private final String prefix;

    RefusalCause(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the cause whose prefix starts the given description, or {@link #OTHER} if there is none. */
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
