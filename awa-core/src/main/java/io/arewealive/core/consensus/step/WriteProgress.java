package io.arewealive.core.consensus.step;

/** Whether the cluster completes its pending writes. */
public enum WriteProgress {
    NORMAL,
    /** No write has completed for so long that leases may have run out. */
    DELAYED,
    /** No write has completed for longer than a working disk or database needs. */
    STALLED;

    int code() {
        return switch (this) {
            case NORMAL -> 0;
            case DELAYED -> 1;
            case STALLED -> 2;
        };
    }

    /** Treats a code of a newer version as normal. */
    static WriteProgress of(int code) {
        return switch (code) {
            case 1 -> DELAYED;
            case 2 -> STALLED;
            default -> NORMAL;
        };
    }
}
