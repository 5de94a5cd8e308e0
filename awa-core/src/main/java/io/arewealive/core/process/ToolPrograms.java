package io.arewealive.core.process;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.ExecSettings;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** Runs programs for a command-line tool, which has no node. */
public final class ToolPrograms implements AutoCloseable {
    private final Threads threads;
    private final ProgramRunner runner;
    private final NodeExec exec;

    public ToolPrograms(LongSupplier nanos, InstantSource clock) {
        this.threads = new Threads("tool", nanos);
        this.runner = new ProgramRunner(threads, nanos);
        this.exec = new NodeExec(threads, ExecSettings.NOTHING, runner, clock);
    }

    public NodeExec exec() {
        return exec;
    }

    @Override
    public void close() {
        runner.close();
        threads.close();
    }
}
