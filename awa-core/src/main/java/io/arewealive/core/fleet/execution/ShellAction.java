package io.arewealive.core.fleet.execution;

import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a shell command from this node's own settings. Processes that the command starts may keep running after it has
 * succeeded.
 *
 * @param purpose a description of why the command runs
 * @param command the shell command
 * @param timeout the time limit of the command
 * @param exec runs the command
 */
public record ShellAction(String purpose, String command, Duration timeout, NodeExec exec) implements ServiceAction {

    /** The environment variable that contains the name of the action. */
    public static final String ACTION_VARIABLE = "AWA_ACTION";

    @Override
    public void run(Map<String, String> environment) throws IOException, InterruptedException {
        Execution run = exec.run(
                purpose,
                new ProgramCall(
                        List.of("/bin/sh", "-c", command),
                        Optional.empty(),
                        Optional.empty(),
                        environment,
                        timeout,
                        true));
        if (!run.isDone()) {
            boolean isLate = run.outcome() == ExecutionOutcome.TIMED_OUT;
            throw new IOException("its command " + ExitDescriptions.describe(run)
                    + (isLate
                            ? "; a command that starts a service must not wait for it to exit: start the service in the background, for example with &"
                            : ""));
        }
    }
}
