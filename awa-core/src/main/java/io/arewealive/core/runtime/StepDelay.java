package io.arewealive.core.runtime;

import java.util.OptionalLong;

/** Measures how late the steps of the loop are. Called from the node's loop only. */
final class StepDelay {

    private OptionalLong previousStepNanos = OptionalLong.empty();

    /**
     * Records a step and returns its delay. A deadline can lie before the previous step, such as the first heartbeat to
     * a node that has just joined. The loop was running then, so only the time since that step counts.
     */
    long ofStep(long nowNanos, long deadlineNanos) {
        long sincePrevious = nowNanos - previousStepNanos.orElse(nowNanos);
        previousStepNanos = OptionalLong.of(nowNanos);
        return Math.max(0, Math.min(sincePrevious, nowNanos - deadlineNanos));
    }
}
