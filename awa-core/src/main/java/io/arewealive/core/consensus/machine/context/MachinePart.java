package io.arewealive.core.consensus.machine.context;

/** A part of the machine that has deadlines, or state that belongs to one epoch. */
public interface MachinePart {
    /** Returns when this part needs the next step. */
    default long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** Returns the same for work that may wait briefly for a step that is needed anyway. */
    default long deferrableDeadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** A new epoch has begun, with a log and terms of its own. */
    default void resetForEpoch() {}
}
