package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.DiskState;
import java.time.Duration;

/** Detects a disk that hangs: one with pending writes that completes none and reports no error. Pauses of this process do not count. */
final class DiskStallDetector {

    /** Exceeds the duration of any write to a working disk, however busy it is. */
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

    /** A write was submitted. */
    void submitted(long sequence) {
        if (submitted == completed) {
            sinceNanos = context.clock().activeNanos();
        }
        submitted = sequence;
    }

    /** All writes up to this one have completed. Returns whether the disk was considered hanging until now. */
    boolean completed(long sequence) {
        completed = sequence;
        sinceNanos = context.clock().activeNanos();
        boolean wasHanging = hanging && context.member().disk() == DiskState.WAITS;
        hanging = false;
        return wasHanging;
    }

    /** The log writer has reported the state of the disk itself. */
    void reported() {
        sinceNanos = context.clock().activeNanos(); // a wait for free space is no hang
        hanging = false;
    }

    /** Returns whether the disk hangs; true only once for each hang. */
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
