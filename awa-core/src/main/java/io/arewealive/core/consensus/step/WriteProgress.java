package io.arewealive.core.consensus.step;

/** Whether the cluster completes its pending writes. */
public enum WriteProgress {
    NORMAL,
    /** Writes have been pending for so long that leases may have expired. */
    DELAYED,
    /** Writes have been pending for longer than a working disk or database would take. */
    STALLED;

    int code() {
        return switch (this) {
            case NORMAL -> 0;
            case DELAYED -> 1;
            case STALLED -> 2;
        };
    }

    /** Decodes a code. An unknown code from a newer version is treated as {@code NORMAL}. */
    static WriteProgress of(int code) {
        return switch (code) {
            case 1 -> DELAYED;
            case 2 -> STALLED;
            default -> NORMAL;
        };
    }
}
