package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.exec.Exec;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.Shapes;
import java.util.List;
import java.util.UUID;

/** The MBean that runs the node's named commands and lists the recent executions of external programs. */
final class ExecBean {

    private ExecBean() {}

    static OpenBean<Exec> of(Cluster cluster) {
        Exec exec = cluster.exec();
        return OpenBean.<Exec>describe(
                        "The external programs that this node runs, and their latest results.", () -> exec)
                .attribute(Field.text(
                        "mode",
                        "Which commands clients and other nodes may run on this node: none, named,"
                                + " signed or shell.",
                        shown -> Words.of(shown.mode())))
                .attribute(Field.rows(
                        "commands", "The named commands that this node allows.", Shapes.NAMED_COMMAND, Exec::commands))
                .attribute(Field.rows(
                        "past", "The most recent program executions, newest last.", Shapes.EXECUTION, Exec::past))
                .operation(new Operation(
                        "run",
                        "Runs a named command, waits for it to exit, and returns its result.",
                        Impact.CHANGES,
                        Shapes.EXECUTION.type(),
                        List.of(
                                Parameter.text("id", "Id of the command."),
                                Parameter.text(
                                        "attempt",
                                        "A UUID that identifies this call. Pass the same UUID when you"
                                                + " retry a call whose response was lost. Empty for a new call.")),
                        arguments -> Shapes.EXECUTION.row(
                                exec.run(attemptId(arguments.exactText("attempt")), arguments.text("id")))))
                .build();
    }

    private static UUID attemptId(String text) {
        return text.isEmpty() || text.equals(ConsoleDefaults.JCONSOLE_TEXT) ? UUID.randomUUID() : UUID.fromString(text);
    }
}
