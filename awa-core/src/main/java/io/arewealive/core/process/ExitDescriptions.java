package io.arewealive.core.process;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.exec.Execution;

/** Describes the outcome of a program, as a phrase that completes a sentence. */
public final class ExitDescriptions {

    private ExitDescriptions() {}

    /**
     * Returns, for example, {@code ended with exit code 3: no licence}, where the text after the colon is the last line
     * of the program's output.
     */
    public static String describe(Execution execution) {
        return outcome(execution) + lastLine(execution.err().isBlank() ? execution.out() : execution.err());
    }

    /** Like {@link #describe}, but without the program's output. */
    public static String outcome(Execution execution) {
        return switch (execution.outcome()) {
            case DONE -> "succeeded";
            case FAILED -> "ended with exit code " + execution.exitCode().orElseThrow();
            case TIMED_OUT -> "timed out and was killed";
            case LEFT_OVER -> "timed out, and not all of its processes could be killed";
            case NOT_BEGUN -> "could not be started";
        };
    }

    /** Returns a colon and the last line that is not blank, with secrets masked; an empty string if there is none. */
    public static String lastLine(String said) {
        return said.lines()
                .filter(line -> !line.isBlank())
                .reduce((earlier, later) -> later)
                .map(line -> ": " + ForeignText.masked(line.strip()))
                .orElse("");
    }
}
