package io.arewealive.heartbeat;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A pending action on a service or an instance. It is removed when it has completed.
 *
 * @param id its number in the cluster; later actions have greater numbers
 * @param action the action, for example {@code start}
 * @param level {@code services} or {@code instances}
 * @param name the name of the service or instance
 * @param state whether it is waiting, in progress or has failed
 * @param since when it entered this state, by the clock of the node that reported it
 * @param node the name of the node that executes it, or did so last; empty if none has yet
 * @param author who requested it
 * @param problem what it waits for, or what went wrong
 */
public record ActionStatus(
        long id,
        String action,
        String level,
        String name,
        ActionState state,
        Instant since,
        Optional<String> node,
        String author,
        Optional<String> problem) {

    /** The state of an action. */
    public enum ActionState {
        /** Not started; the {@code problem} states what it waits for. */
        WAITING,
        /** In progress. */
        RUNNING,
        /** Has failed after the maximum number of attempts. Later actions wait for it. */
        FAILED,
        /**
         * The node ended or was lost before it reported the outcome. The action is repeated automatically only if that
         * does no harm.
         */
        UNKNOWN
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<ActionStatus> COLUMNS = new Columns<>(
            "Action",
            "A pending action on a service or an instance.",
            List.of(
                    Column.number(
                            "id",
                            "actions",
                            "Number of the action in the cluster; later actions have greater" + " numbers.",
                            ActionStatus::id),
                    Column.text("action", "The action, for example start.", ActionStatus::action),
                    Column.text("level", "What the action applies to: services or instances.", ActionStatus::level),
                    Column.text("name", "Name of the service or instance.", ActionStatus::name),
                    Column.word(
                            "state",
                            "State of the action: waiting, running, failed, or unknown if its node was lost during"
                                    + " the execution.",
                            ActionStatus::state),
                    Column.time(
                            "since",
                            "When the action entered this state, by the clock of the node that reported it.",
                            ActionStatus::since),
                    Column.maybeText(
                            "node",
                            "Name of the node that is executing the action, or last executed it.",
                            ActionStatus::node),
                    Column.text("author", "Who requested the action.", ActionStatus::author),
                    Column.maybeText(
                            "problem", "What the action waits for, or what went wrong.", ActionStatus::problem)),
            row -> new ActionStatus(
                    row.number("id"),
                    row.text("action"),
                    row.text("level"),
                    row.text("name"),
                    row.word("state", ActionState.class),
                    row.time("since"),
                    row.maybeText("node"),
                    row.text("author"),
                    row.maybeText("problem")));
}
