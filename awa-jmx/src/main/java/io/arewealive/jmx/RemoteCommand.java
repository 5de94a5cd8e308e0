package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.OutcomeShape;
import java.time.Duration;
import java.util.Arrays;
import javax.management.openmbean.CompositeData;

/** Sends a command through an MBean. A lost response results in {@link Outcome.Unknown} instead of an exception. */
final class RemoteCommand {

    private RemoteCommand() {}

    static Outcome run(
            Link link,
            String author,
            String type,
            String operation,
            CommandId commandId,
            Duration timeout,
            Object... arguments) {
        Object[] all = Arrays.copyOf(arguments, arguments.length + 3);
        all[arguments.length] = commandId.toString();
        all[arguments.length + 1] = timeout.toMillis();
        all[arguments.length + 2] = author;
        try {
            Link.Response<Object> answer = link.invokeCommand(type, operation, timeout, all);
            Outcome outcome = OutcomeShape.read(Row.of((CompositeData) answer.value()));
            return answer.isAfterUnknown() ? outcome.afterUnknown() : outcome;
        } catch (RemoteAwaException e) {
            if (e.reason() == Reason.NO_ANSWER) {
                return new Outcome.Unknown(
                        commandId, e.getMessage() + "; query any node for the outcome of command " + commandId);
            }
            throw e;
        }
    }
}
