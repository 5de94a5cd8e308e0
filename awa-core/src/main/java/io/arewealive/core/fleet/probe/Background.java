package io.arewealive.core.fleet.probe;

import java.time.Duration;
import java.util.concurrent.Executor;

/** Runs probes and commands, which may block, and what has to happen after a pause. */
public interface Background extends Executor {

    /** Runs a short task after a pause, unless it is cancelled or the node stops. Returns what cancels it. */
    Runnable after(Duration pause, Runnable task);
}
