package io.arewealive.core.consensus.step;

/** Why a node without a database may need a quorum that works without the instances that have one. */
public enum QuorumNeed {
    /**
     * The node runs work that must continue while the application is stopped, such as a failover package. Also assumed
     * for a node that does not report its need.
     */
    OWN_WORK(0),
    /** The node is an instance of an application that may be switching between an address list and a database. */
    APPLICATION(1),
    /** The node is a server that only watches and manages the cluster. */
    NONE(2);

    private final int code;

    QuorumNeed(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    static QuorumNeed of(int code) {
        return switch (code) {
            case 1 -> APPLICATION;
            case 2 -> NONE;
            default -> OWN_WORK;
        };
    }
}
