package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;

/** Applies the commands of leaderships, jobs and locks to a store, without their events. */
public final class StoreCommands {
    private StoreCommands() {}

    public static CommandResult apply(Command command, KvState state, WriteContext context) {
        if (command instanceof Command.Write write) {
            return state.apply(write.write(), context);
        } else if (command instanceof Command.WriteAndPublish both) {
            return state.apply(both.write(), context);
        } else if (command instanceof Command.ChangeLease change) {
            return state.changeLease(change.key(), change.revision(), change.millis(), context);
        } else if (command instanceof Command.WriteEach shared) {
            shared.writes().forEach(each -> apply(each, state, context));
            return CommandResult.done(state.totals().revision());
        }
        assertInstanceOf(Command.Noop.class, command);
        return new CommandResult(CommandResult.Code.DONE, 0, 0, "");
    }
}
