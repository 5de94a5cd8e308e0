package io.arewealive.check;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of a check on a node.
 *
 * @param node the name of the node
 * @param check the name of the check
 * @param state the result
 * @param reason why the check failed or gave no result
 * @param action the outcome of the repair action; empty if there is none or it was not needed
 * @param exitCode the exit code of the action, if it ended by itself
 * @param output the end of the output of the action, at most 4 KiB
 */
public record CheckResult(
        String node,
        String check,
        CheckState state,
        Optional<String> reason,
        Optional<String> action,
        OptionalLong exitCode,
        String output) {

    /** The possible results of a check. */
    public enum CheckState {
        /** Successful. */
        OK,
        /** Failed at first, but successful after the repair action. */
        REPAIRED,
        /** Failed. */
        FAILED,
        /** The node does not support checks of this type. */
        UNSUPPORTED,
        /** The node could not be reached or did not respond in time. */
        NOT_REACHED,
        /** The node started the check, but the outcome is unknown. */
        UNKNOWN
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<CheckResult> COLUMNS = new Columns<>(
            "CheckResult",
            "The result of a check on a node.",
            List.of(
                    Column.text("node", "Name of the node.", CheckResult::node),
                    Column.text("check", "Name of the check.", CheckResult::check),
                    Column.word(
                            "state",
                            "Result of the check: ok, repaired (by its repair action), failed,"
                                    + " unsupported, not-reached or unknown (the node stopped during the check).",
                            CheckResult::state),
                    Column.maybeText("reason", "Why the check failed or gave no result.", CheckResult::reason),
                    Column.maybeText("action", "Outcome of the check's repair action.", CheckResult::action),
                    Column.maybeNumber(
                            "exitCode", "exit code", "Exit code of the check's repair action.", CheckResult::exitCode),
                    Column.text("output", "Tail of the output of the check's repair action.", CheckResult::output)),
            row -> new CheckResult(
                    row.text("node"),
                    row.text("check"),
                    row.word("state", CheckState.class),
                    row.maybeText("reason"),
                    row.maybeText("action"),
                    row.maybeNumber("exitCode"),
                    row.text("output")));

    /** Creates a result without a repair action. */
    public static CheckResult of(String node, String check, CheckState state, String reason) {
        return new CheckResult(
                node,
                check,
                state,
                Optional.of(reason).filter(why -> !why.isEmpty()),
                Optional.empty(),
                OptionalLong.empty(),
                "");
    }

    /** Returns whether the check succeeded, possibly after a repair. */
    public boolean isHealthy() {
        return state == CheckState.OK || state == CheckState.REPAIRED;
    }
}
