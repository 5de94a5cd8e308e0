package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.failover.lock.StoredLock;
import io.arewealive.failover.LockStatus;
import io.arewealive.internal.WorkNames;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.Server;
import io.arewealive.kv.ReadException;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.Outcomes;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for the locks of applications. */
@Command(
        name = "lock",
        description = "List and release the distributed locks that applications hold.",
        synopsisSubcommandLabel = "COMMAND")
public final class LockGroup extends Group {

    private final Shell shell;

    public LockGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ListCommand(shell), new ReleaseCommand(shell));
    }

    private static <T> T read(Server server, Supplier<T> source) {
        try {
            return source.get();
        } catch (ReadException e) {
            throw new CommandFailed(
                    hasNoQuorum(server) ? Outcomes.NO_QUORUM : Outcomes.NO_LEADER,
                    "cannot read the locks: " + e.getMessage());
        }
    }

    private static boolean hasNoQuorum(Server server) {
        return server.status().problems().stream().anyMatch(problem -> problem.code() == ProblemCode.NO_QUORUM);
    }

    @Command(name = "list", description = "List the locks that are held, with their holder and fencing token.")
    private static final class ListCommand extends ServerCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            List<LockStatus> rows = read(
                    server,
                    () -> StoredLock.all(server.keyValue(), serverOptions().timeout()));
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("locks", LockStatus.COLUMNS, rows)));
                return Exit.DONE;
            }
            var table = new TextTable("Name", "Holder", "Since", "Token");
            for (LockStatus row : rows) {
                table.row(
                        row.name(),
                        row.holder().orElse("unknown"),
                        row.since()
                                .map(time ->
                                        time.truncatedTo(ChronoUnit.SECONDS).toString())
                                .orElse("unknown"),
                        Long.toString(row.token()));
            }
            shell().print(table.lines(usesColors()));
            return Exit.DONE;
        }
    }

    @Command(name = "release", description = "Release a lock whose holder is no longer working.")
    private static final class ReleaseCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the lock.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "TOKEN",
                description = "Fencing token of the lock. The token prevents releasing the lock of a later holder.")
        private long token;

        @Option(
                names = "--force",
                description = "Confirm that the work may run twice if the lock holder is still working.")
        private boolean force;

        ReleaseCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            require(() -> WorkNames.requireOfLock(name));
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            StoredLock lock = read(server, () -> StoredLock.find(server.keyValue(), name, timeout))
                    .orElseThrow(() -> failure("is not held; see awa lock list"));
            if (lock.token() != token) {
                throw failure("no longer has token " + token + ", so it may have a new holder; see awa lock list");
            }
            if (!force) {
                throw failure("may still be in use on " + lock.holder().orElse("its node")
                        + "; if you are sure that the lock holder has stopped working, add --force");
            }
            Outcome outcome = server.keyValue().write(id, lock.release(), timeout);
            if (outcome.isRefused(Refusal.LEASE_GONE)) {
                throw failure("has just been extended, has been released or has expired; see awa lock list");
            }
            return outcome;
        }

        private CommandFailed failure(String reason) {
            return new CommandFailed(Exit.FAILED, "the lock " + name + " " + reason);
        }

        @Override
        protected String numberName() {
            return "revision";
        }
    }
}
