package io.arewealive.core.process;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * The result of running a program.
 *
 * @param exitCode empty if the program had to be killed
 * @param out the first line and the end of its standard output
 * @param err the first line and the end of its standard error
 * @param took the duration of the run
 * @param survivors the number of processes that could not be killed
 */
public record ExecutionResult(OptionalInt exitCode, String out, String err, Duration took, int survivors) {

    /** Returns true if the program exited on its own with exit code 0. */
    public boolean isSuccessful() {
        return exitCode.equals(OptionalInt.of(0));
    }
}
