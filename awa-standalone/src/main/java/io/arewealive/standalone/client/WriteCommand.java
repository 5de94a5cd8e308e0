package io.arewealive.standalone.client;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.Outcomes;
import jakarta.json.JsonObject;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/**
 * Base of the commands that change the replicated state; a command repeated with the same id is executed at most once.
 */
public abstract class WriteCommand extends ServerCommand {

    @Mixin
    private final CommandIdOption attempt = new CommandIdOption();

    protected WriteCommand(Shell shell) {
        super(shell);
    }

    /** Executes the change. */
    protected abstract Outcome edit(Server server, CommandId id, Duration timeout);

    @Override
    protected final int execute(Server server) {
        Outcome last = edit(server, attempt.id(server.nodes()), serverOptions().timeout());
        Outcome outcome = attempt.isRepeated() ? last.afterUnknown() : last;
        if (printing().json()) {
            shell().print(JsonText.pretty(json(server, outcome)));
        } else if (outcome instanceof Outcome.Done done) {
            done(server, done);
        } else {
            shell().say("awa: " + Outcomes.message(outcome, numberName()));
        }
        return exitCode(outcome);
    }

    /** Returns the term for the number that this kind of change receives: version, revision or index. */
    protected String numberName() {
        return "version";
    }

    /** Prints that the change was made. */
    protected void done(Server server, Outcome.Done done) {
        shell().print(Outcomes.message(done, numberName()));
    }

    /** Returns the outcome as JSON. */
    protected JsonObject json(Server server, Outcome outcome) {
        return Outcomes.json(outcome, numberName());
    }

    protected int exitCode(Outcome outcome) {
        return Outcomes.exitCode(outcome);
    }
}
