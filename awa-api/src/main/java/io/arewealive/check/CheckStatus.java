package io.arewealive.check;

import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The latest result of a scheduled check on a node.
 *
 * @param name the name of the check
 * @param node the name of the node
 * @param type the type of the check
 * @param code the result
 * @param since when this state began, by that node's clock
 * @param previous the previous state; empty if unknown
 * @param problem what is wrong, in detail
 * @param cause why no alert is needed; empty if one is
 * @param first when the node started to run this check; empty if unknown
 */
public record CheckStatus(
        String name,
        String node,
        String type,
        StateCode code,
        Instant since,
        Optional<StateCode> previous,
        Optional<String> problem,
        Optional<String> cause,
        Optional<Instant> first) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<CheckStatus> COLUMNS = new Columns<>(
            "Check",
            "The latest result of a scheduled check on a node.",
            List.of(
                    Column.text("name", "Name of the check.", CheckStatus::name),
                    Column.text("node", "Name of the node.", CheckStatus::node),
                    Column.text("type", "Type of the check.", CheckStatus::type),
                    Column.text(
                            "code",
                            "Result as a state code, as for services; 000000 if the check succeeded.",
                            row -> row.code().code()),
                    Column.text(
                            "state",
                            "Result in human-readable form.",
                            row -> row.code().text()),
                    Column.time("since", "When this state began, by that node's clock.", CheckStatus::since),
                    Column.maybeText(
                            "previous",
                            "Code of the previous state.",
                            row -> row.previous().map(StateCode::code)),
                    Column.maybeText("problem", "Detailed description of the problem.", CheckStatus::problem),
                    Column.maybeText(
                            "cause",
                            "Why no alert is needed, for example because an operator has acknowledged the failure.",
                            CheckStatus::cause),
                    Column.maybeTime("first", "When the node started to run this check.", CheckStatus::first)),
            row -> new CheckStatus(
                    row.text("name"),
                    row.text("node"),
                    row.text("type"),
                    StateCode.find(row.text("code")).orElse(StateCode.UNKNOWN),
                    row.time("since"),
                    row.maybeText("previous").flatMap(StateCode::find),
                    row.maybeText("problem"),
                    row.maybeText("cause"),
                    row.maybeTime("first")));

    /** Returns the subject of its events, for example {@code disk/db-1}. */
    public String subject() {
        return name + "/" + node;
    }
}
