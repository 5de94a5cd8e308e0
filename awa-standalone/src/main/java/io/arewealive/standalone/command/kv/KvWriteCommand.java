package io.arewealive.standalone.command.kv;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.WriteCommand;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Base of the commands that write to the key-value store. */
abstract class KvWriteCommand extends WriteCommand {

    @Option(
            names = "--force",
            description =
                    "Also allow writes to AWA's internal records under " + KvKeys.OWN + ", such as leadership records.")
    private boolean force;

    KvWriteCommand(Shell shell) {
        super(shell);
    }

    /**
     * Returns the write to execute.
     *
     * @throws IllegalArgumentException if the arguments are invalid
     */
    abstract KvWrite write();

    @Override
    protected final void check() {
        require(this::write);
    }

    @Override
    protected final Outcome edit(Server server, CommandId id, Duration timeout) {
        KvWrite write = write();
        if (!force && isOwn(server, write)) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "this record belongs to AWA and controls leaderships, packages or locks; add --force only if you"
                            + " understand the consequences");
        }
        return server.keyValue().write(id, write, timeout);
    }

    @Override
    protected final String numberName() {
        return "revision";
    }

    private static boolean isOwn(Server server, KvWrite write) {
        if (write instanceof KvWrite.Revoke revoke) {
            return server.keyValue().leases().stream()
                    .anyMatch(each -> each.lease() == revoke.lease() && KvKeys.isOwnAuthor(each.owner()));
        }
        return write instanceof KvWrite.OfKey ofKey && KvKeys.isOwn(ofKey.key());
    }
}
