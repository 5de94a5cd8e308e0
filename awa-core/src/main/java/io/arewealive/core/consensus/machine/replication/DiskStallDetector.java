package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.DiskState;
import java.time.Duration;

/**
 * Detects a hanging disk, which has pending writes but neither completes them nor reports an error. Pauses of this
 * process do not count toward the timeout.
 */
final class DiskStallDetector {

    /**
     * The time without a completed write after which the disk counts as hanging. It exceeds any write to a working
     * disk, however busy.
     */
    static final Duration HANG_TIMEOUT = Duration.ofSeconds(10);

    private final MachineContext context;
    private long submitted;
    private long completed;
    private long sinceNanos;
    private boolean hanging;

    DiskStallDetector(MachineContext context) {
        this.context = context;
    }

    /** Starts over, because a new Raft machine numbers its writes from the beginning. */
    void begin() {
        submitted = 0;
        completed = 0;
    }

    /** Records that a write was submitted to the disk. */
    void submitted(long sequence) {
        if (submitted == completed) {
            sinceNanos = context.clock().activeNanos();
        }
        submitted = sequence;
    }

    /**
     * Records that all writes up to this sequence number have completed. Returns true if the disk counted as hanging
     * until now.
     */
    boolean completed(long sequence) {
        completed = sequence;
        sinceNanos = context.clock().activeNanos();
        boolean wasHanging = hanging && context.member().disk() == DiskState.WAITS;
        hanging = false;
        return wasHanging;
    }

    /** Restarts the detection, because the log writer has reported the state of the disk itself. */
    void reported() {
        sinceNanos = context.clock().activeNanos(); // time spent waiting for free space is not a hang
        hanging = false;
    }

    /** Returns true if a new hang is detected. Each hang is reported only once. */
    boolean detectHang() {
        if (context.member().disk() != DiskState.WORKS
                || submitted == completed
                || context.clock().activeNanos() - sinceNanos < HANG_TIMEOUT.toNanos()) {
            return false;
        }
        hanging = true;
        return true;
    }
}
