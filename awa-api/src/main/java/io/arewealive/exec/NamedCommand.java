package io.arewealive.exec;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A command that a node's own configuration allows.
 *
 * @param id the id by which clients request it
 * @param argv the program and its arguments; they are not interpreted by a shell
 * @param user the user that it runs as; empty for the user of the node
 * @param timeout the time after which it is terminated with all its child processes
 */
public record NamedCommand(String id, List<String> argv, Optional<String> user, Duration timeout) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<NamedCommand> COLUMNS = new Columns<>(
            "NamedCommand",
            "A command that the node's own configuration allows.",
            List.of(
                    Column.text("id", "Id by which clients request the command.", NamedCommand::id),
                    Column.maybeText(
                            "user",
                            "User that the command runs as. If missing, the command runs as the same"
                                    + " user as the node.",
                            NamedCommand::user),
                    Column.number(
                            "timeoutMillis",
                            "milliseconds",
                            "Time after which the command is terminated with all its child processes.",
                            command -> command.timeout().toMillis()),
                    Column.texts("argv", "The program and its arguments.", NamedCommand::argv)),
            row -> new NamedCommand(
                    row.text("id"),
                    row.texts("argv"),
                    row.maybeText("user"),
                    Duration.ofMillis(row.number("timeoutMillis"))));

    /** Copies the list. */
    public NamedCommand {
        argv = List.copyOf(argv);
    }
}
