package io.arewealive.core.consensus.machine.context;

/** A part of the machine that has deadlines, or state that belongs to one epoch. */
public interface MachinePart {
    /** Returns when this part needs the next step. */
    default long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** Returns when this part needs a step for deferrable work, which may wait briefly for a step that runs anyway. */
    default long deferrableDeadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** Discards the state of the previous epoch. The new epoch has its own log and Raft terms. */
    default void resetForEpoch() {}
}
