package io.arewealive.exec;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/**
 * An external program that a node has run.
 *
 * @param number the number of the execution on this node; later executions have greater numbers
 * @param what the id of the command, or the purpose of the program
 * @param began when it started, by the node's clock
 * @param took how long it ran
 * @param outcome how it ended
 * @param exitCode the exit code, if it ended by itself
 * @param out the first line and the end of its standard output, at most 16 KiB
 * @param err the first line and the end of its standard error, at most 16 KiB; if it was not started, the reason
 */
public record Execution(
        long number,
        String what,
        Instant began,
        Duration took,
        ExecutionOutcome outcome,
        OptionalLong exitCode,
        String out,
        String err) {

    /** The possible outcomes of a program. */
    public enum ExecutionOutcome {
        /** Ended by itself with exit code 0. */
        DONE,
        /** Ended by itself with another exit code. */
        FAILED,
        /** Exceeded its time limit and was terminated with all its child processes. */
        TIMED_OUT,
        /** Exceeded its time limit, and some of its processes could not be terminated. */
        LEFT_OVER,
        /** Was not started. */
        NOT_BEGUN
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Execution> COLUMNS = new Columns<>(
            "Execution",
            "An external program that the node has run.",
            List.of(
                    Column.number("number", "executions", "Number of the execution on this node.", Execution::number),
                    Column.text("what", "Id of the command, or purpose of the program.", Execution::what),
                    Column.time("began", "When the program started, by the node's clock.", Execution::began),
                    Column.number(
                            "tookMillis",
                            "milliseconds",
                            "How long the program ran.",
                            execution -> execution.took().toMillis()),
                    Column.word(
                            "outcome",
                            "Outcome: done, failed, timed-out, left-over (some of the program's"
                                    + " processes could not be terminated) or not-begun.",
                            Execution::outcome),
                    Column.maybeNumber(
                            "exitCode",
                            "exit code",
                            "Exit code, if the program exited on its own.",
                            Execution::exitCode),
                    Column.text("out", "Tail of the standard output.", Execution::out),
                    Column.text(
                            "err", "Tail of the standard error, or why the program was not started.", Execution::err)),
            row -> new Execution(
                    row.number("number"),
                    row.text("what"),
                    row.time("began"),
                    Duration.ofMillis(row.number("tookMillis")),
                    row.word("outcome", ExecutionOutcome.class),
                    row.maybeNumber("exitCode"),
                    row.text("out"),
                    row.text("err")));

    /** Returns whether the program ended by itself with exit code 0. */
    public boolean isDone() {
        return outcome == ExecutionOutcome.DONE;
    }
}
