package io.arewealive.core.consensus.step;

/** Whether the cluster completes its pending writes. The ordinals are sent to other nodes. */
public enum WriteProgress {
    NORMAL,
    /** No write has completed for so long that leases may have run out. */
    DELAYED,
    /** No write has completed for longer than a working disk or database needs. */
    STALLED;

    /** Treats a code of a newer version as normal. */
    static WriteProgress of(int code) {
        return code < values().length ? values()[code] : NORMAL;
    }
}
