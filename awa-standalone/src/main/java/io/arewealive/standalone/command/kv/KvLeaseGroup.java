package io.arewealive.standalone.command.kv;

import io.arewealive.command.Outcome;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.Server;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvWrite;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.KvReadings;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for leases. When a lease expires or is revoked, the keys that are bound to it are deleted. */
@Command(
        name = "lease",
        description = "Grant, renew and revoke leases. Keys that are bound to a lease are deleted when the lease"
                + " expires or is revoked.",
        synopsisSubcommandLabel = "COMMAND")
final class KvLeaseGroup extends Group {

    private final Shell shell;

    KvLeaseGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(
                new GrantCommand(shell), new RenewCommand(shell), new RevokeCommand(shell), new ListCommand(shell));
    }

    @Command(
            name = "grant",
            description = "Grant a lease and print its number. The number is a fencing token: it is greater than the"
                    + " number of every earlier lease.")
    private static final class GrantCommand extends KvWriteCommand {

        @Parameters(
                paramLabel = "TIME",
                converter = LeaseTime.class,
                description = "Time to live of the lease unless it is renewed, for example 30, 30s, 2m or 24h.")
        private Duration time = Duration.ZERO;

        GrantCommand(Shell shell) {
            super(shell);
        }

        @Override
        KvWrite write() {
            return new KvWrite.Grant(time);
        }

        @Override
        protected void done(Server server, Outcome.Done done) {
            shell().print(Long.toString(done.lease()));
            shell().say("awa: lease " + done.lease() + " expires after " + KvReadings.time(time)
                    + " unless it is renewed");
        }
    }

    @Command(name = "renew", description = "Renew a lease for its full time to live.")
    private static final class RenewCommand extends KvWriteCommand {

        @Parameters(paramLabel = "LEASE", description = "Number of the lease.")
        private long lease;

        RenewCommand(Shell shell) {
            super(shell);
        }

        @Override
        KvWrite write() {
            return new KvWrite.Renew(lease);
        }
    }

    @Command(name = "revoke", description = "Revoke a lease and delete the keys that are bound to it.")
    private static final class RevokeCommand extends KvWriteCommand {

        @Parameters(paramLabel = "LEASE", description = "Number of the lease.")
        private long lease;

        RevokeCommand(Shell shell) {
            super(shell);
        }

        @Override
        KvWrite write() {
            return new KvWrite.Revoke(lease);
        }
    }

    @Command(name = "list", description = "List the active leases known to this server.")
    private static final class ListCommand extends ServerCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            List<KvLease> leases = server.keyValue().leases();
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("leases", KvLease.COLUMNS, leases)));
                return Exit.DONE;
            }
            var columns = new TextTable("Lease", "Lasts", "Keys", "Owner");
            for (KvLease lease : leases) {
                columns.row(
                        Long.toString(lease.lease()),
                        KvReadings.time(lease.timeToLive()),
                        Integer.toString(lease.keys()),
                        lease.owner());
            }
            shell().print(columns.lines(usesColors()));
            return Exit.DONE;
        }
    }
}
