package io.arewealive.jmx.bean;

import io.arewealive.command.CommandId;
import io.arewealive.command.Repeatable;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import java.util.List;
import javax.management.openmbean.SimpleType;

/** The command id parameter of write operations, and the operation that creates command ids. */
final class CommandIds {

    private static final String NAME = "commandId";

    private CommandIds() {}

    static Parameter optional() {
        return Parameter.text(
                NAME,
                "Command id from newCommandId. Pass the same id again to retry safely. Empty to"
                        + " generate a new id.");
    }

    static Parameter required() {
        return Parameter.text(NAME, "Command id, a UUID, as returned in the outcome.");
    }

    /**
     * Returns true if the caller passed a command id, as programs do. JConsole's placeholder text does not count as an
     * id.
     */
    static boolean isGiven(Arguments arguments) {
        return arguments.has(NAME)
                && !arguments.text(NAME).isEmpty()
                && !arguments.text(NAME).equals(ConsoleDefaults.JCONSOLE_TEXT);
    }

    static CommandId readOptional(Arguments arguments, Repeatable target) {
        return isGiven(arguments) ? read(arguments) : target.newCommandId();
    }

    /** Creates the operation that returns a new command id. */
    static Operation newCommandIdOperation(Repeatable target) {
        return new Operation(
                "newCommandId",
                "Returns a command id for a write that you are about to execute. The id lets you retry"
                        + " the write safely.",
                Impact.READS,
                SimpleType.STRING,
                List.of(),
                arguments -> target.newCommandId().toString());
    }

    static CommandId read(Arguments arguments) {
        var text = arguments.text(NAME);
        try {
            return CommandId.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    NAME + " \"" + text + "\" must be a UUID such as 00000000-04d2-8c55-9d5e-0f7a3a1b2c3d", e);
        }
    }
}
