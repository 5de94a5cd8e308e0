package io.arewealive.core.fleet.probe;

import java.time.Duration;
import java.util.concurrent.Executor;

/** An executor for probes and commands, which may block, and for delayed tasks. */
public interface Background extends Executor {

    /**
     * Runs a short task after a delay, unless the task is canceled or the node stops first. Returns a callback that
     * cancels the task.
     */
    Runnable after(Duration pause, Runnable task);
}
