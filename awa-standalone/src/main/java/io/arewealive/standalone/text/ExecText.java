package io.arewealive.standalone.text;

import io.arewealive.exec.Exec;
import io.arewealive.exec.Execution;
import io.arewealive.exec.NamedCommand;
import io.arewealive.internal.show.Words;
import io.arewealive.internal.text.Printable;
import io.arewealive.internal.text.TextTable;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Formats the commands that a node can run, and their past executions. */
public final class ExecText {

    private ExecText() {}

    /** Returns the available commands, followed by the past executions. */
    public static List<String> lines(Exec exec, boolean colors) {
        List<String> lines = new ArrayList<>();
        lines.add("mode " + Words.of(exec.mode()));
        List<NamedCommand> commands = exec.commands();
        if (!commands.isEmpty()) {
            lines.add("");
            lines.addAll(TextTable.of(NamedCommand.COLUMNS, List.of("id", "user", "timeoutMillis", "argv"), commands)
                    .lines(colors));
        }
        List<Execution> past = exec.past();
        if (!past.isEmpty()) {
            lines.add("");
            lines.addAll(TextTable.of(
                            Execution.COLUMNS,
                            List.of("number", "what", "began", "tookMillis", "outcome", "exitCode"),
                            past)
                    .lines(colors));
        }
        return lines;
    }

    /** Returns the result of an execution, with its output. */
    public static List<String> lines(Execution execution) {
        List<String> lines = new ArrayList<>();
        lines.add(execution.what() + ": " + Words.of(execution.outcome())
                + (execution.exitCode().isPresent()
                        ? ", exit code " + execution.exitCode().getAsLong()
                        : "")
                + ", " + execution.took().toMillis() + " ms");
        execution.out().lines().map(Printable::of).forEach(lines::add);
        execution.err().lines().map(Printable::of).forEach(lines::add);
        return lines;
    }

    /** Returns the available commands and the past executions as JSON. */
    public static JsonObject json(Exec exec) {
        return Json.createObjectBuilder()
                .add("mode", Words.of(exec.mode()))
                .add("commands", JsonText.objects(NamedCommand.COLUMNS, exec.commands()))
                .add("past", JsonText.objects(Execution.COLUMNS, exec.past()))
                .build();
    }
}
