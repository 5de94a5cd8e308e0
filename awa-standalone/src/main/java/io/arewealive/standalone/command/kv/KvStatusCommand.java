package io.arewealive.standalone.command.kv;

import io.arewealive.jmx.Server;
import io.arewealive.kv.KvStats;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints statistics of the key-value store. */
@Command(name = "status", description = "Show the revision, size and leases of the store, as known to this server.")
final class KvStatusCommand extends ServerCommand {

    KvStatusCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int execute(Server server) {
        KvStats stats = server.keyValue().stats();
        if (printing().json()) {
            shell().print(JsonText.pretty(JsonText.object(KvStats.COLUMNS, stats)));
        } else {
            shell().print(List.of(
                    "revision    " + stats.revision() + ", changes are available from " + stats.floor() + " on",
                    "keys        " + stats.keys(),
                    "bytes       " + stats.bytes() + " of " + stats.maxBytes(),
                    "leases      " + stats.leases(),
                    "last lease  " + (stats.lastLease() == 0 ? "none" : stats.lastLease())));
        }
        return Exit.DONE;
    }
}
