package io.arewealive.core.packages.host;

import io.arewealive.core.packages.agents.OcfCodes;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;

/** Maps the exit codes of control scripts and resource agents to a {@link ResourceState}. */
final class StatusAnswers {
    /** The exit codes of a shell for a program that is not executable, or not installed. */
    private static final int NOT_EXECUTABLE = 126;

    private static final int NOT_FOUND = 127;

    private StatusAnswers() {}

    static ResourceState ofScript(Execution status, String detail) {
        if (status.isDone()) {
            return new ResourceState.Running(detail);
        }
        return switch ((int) status.exitCode().orElse(-1)) {
            case ControlScript.STOPPED -> new ResourceState.Stopped(detail);
            case ControlScript.DEGRADED -> new ResourceState.Degraded(detail);
            case NOT_EXECUTABLE, NOT_FOUND -> new ResourceState.NotInstalled(detail);
            default -> ofOutcome(status, detail);
        };
    }

    static ResourceState ofAgent(Execution monitor, String detail) {
        int code = (int) monitor.exitCode().orElse(-1);
        return switch (code) {
            case OcfCodes.SUCCESS -> new ResourceState.Running(detail);
            case OcfCodes.DEGRADED -> new ResourceState.Degraded(detail);
            case OcfCodes.NOT_RUNNING -> new ResourceState.Stopped(detail);
            default -> OcfCodes.isUnusable(code) ? new ResourceState.NotInstalled(detail) : ofOutcome(monitor, detail);
        };
    }

    private static ResourceState ofOutcome(Execution status, String detail) {
        if (status.outcome() == ExecutionOutcome.NOT_BEGUN) {
            return new ResourceState.Unknown(detail);
        }
        return status.outcome() == ExecutionOutcome.FAILED
                ? new ResourceState.Failed(detail)
                : new ResourceState.TimedOut(detail);
    }

    /** Returns the state of a running package whose status command could not be started. */
    static ResourceState uncheckable(String why) {
        return new ResourceState.Unknown(
                "its state is unknown, and it was not stopped: the status command cannot be started: " + why);
    }
}
