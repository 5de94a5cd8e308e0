package io.arewealive.heartbeat;

import io.arewealive.internal.show.Column;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The state of a monitored service or instance: the part that both have in common. */
interface Condition {

    StateCode code();

    Instant since();

    Optional<StateCode> previous();

    Optional<String> node();

    Optional<String> problem();

    Optional<String> cause();

    List<String> actions();

    /** Returns these columns followed by those of the state. */
    static <T extends Condition> List<Column<T>> columns(List<Column<T>> own) {
        return Stream.concat(
                        own.stream(),
                        Stream.<Column<T>>of(
                                Column.text(
                                        "code",
                                        "State as a code: " + StateCode.describeAll() + ".",
                                        row -> row.code().code()),
                                Column.text(
                                        "state",
                                        "State in human-readable form.",
                                        row -> row.code().text()),
                                Column.time(
                                        "since",
                                        "When this state began, by the clock of the node that observed it.",
                                        Condition::since),
                                Column.maybeText(
                                        "previous",
                                        "Code of the previous state.",
                                        row -> row.previous().map(StateCode::code)),
                                Column.maybeText(
                                        "node",
                                        "Name of the node that currently monitors the service or instance.",
                                        Condition::node),
                                Column.maybeText("problem", "Detailed description of the problem.", Condition::problem),
                                Column.maybeText(
                                        "cause",
                                        "Why no alert is needed, for example because of maintenance.",
                                        Condition::cause),
                                Column.texts("actions", "Actions that are available now.", Condition::actions)))
                .toList();
    }
}
