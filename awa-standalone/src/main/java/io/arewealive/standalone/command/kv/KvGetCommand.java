package io.arewealive.standalone.command.kv;

import io.arewealive.jmx.Server;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.text.Escaped;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.KvJson;
import io.arewealive.standalone.text.Outcomes;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the value of a key. */
@Command(name = "get", description = "Print the value of a key, followed by a newline.")
final class KvGetCommand extends KvReadCommand {

    @Parameters(paramLabel = "KEY", description = "The key, for example app/db/primary.")
    private String key = "";

    @Option(
            names = "--raw",
            description = "Print only the bytes of the value, without a newline, and without escaping control"
                    + " characters (such as \\x1b) on a terminal.")
    private boolean raw;

    KvGetCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected void check() {
        require(() -> KvKeys.requireKey(key));
        if (raw && printing().json()) {
            throw usageError("--raw and --json cannot be used together");
        }
    }

    @Override
    protected int execute(Server server) {
        var reading = server.keyValue().get(key, consistency(), serverOptions().timeout());
        if (!(reading instanceof Reading.Found<Optional<KvEntry>> found)) {
            return printFailure(reading);
        }
        printAge(server, found);
        if (printing().json()) {
            shell().print(JsonText.pretty(KvJson.entry(key, found)));
        } else {
            found.value().ifPresentOrElse(entry -> print(entry.value()), () -> shell().say("awa: no such key: " + key));
        }
        return found.value().isPresent() ? Exit.DONE : Outcomes.KEY_MISSING;
    }

    private void print(KvValue value) {
        if (!raw && shell().terminal().isOutputTerminal()) {
            shell().print(Escaped.lines(value));
            return;
        }
        shell().out().write(value.bytes(), 0, value.size());
        if (!raw) {
            shell().out().write('\n');
        }
        shell().out().flush();
    }
}
