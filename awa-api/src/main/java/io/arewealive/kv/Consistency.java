package io.arewealive.kv;

/** The consistency of a read. */
public enum Consistency {
    /** Linearizable: the result includes everything that was acknowledged before the read began. Needs a quorum. */
    LINEAR,
    /**
     * Reads this node's copy immediately, with or without a quorum. The data may be stale; {@link Reading.Found#age}
     * tells how stale.
     */
    LOCAL;

    /** Returns the name in lower case, for example {@code linear}. */
    public String word() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
