package io.arewealive.standalone.command.failover;

import io.arewealive.core.packages.agents.FenceChain;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.client.ServersUser;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Tests the fence agents of this host by fencing a node. The command writes nothing to the cluster, which handles the
 * loss of that node like any other node failure.
 */
@Command(
        name = "fence",
        description = "Test fencing: really power off a node's host, using the fence agents configured on this host.",
        footer = {
            "",
            "Exit codes: 0 if a fence agent succeeded; 1 if no agent succeeded; 64 if not confirmed with --force."
        })
final class FenceCommand implements Callable<Integer> {
    private final Shell shell;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ServerOptions serverOptions = new ServerOptions();

    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private String node = "";

    @Option(
            names = "--force",
            description = "Confirm that everything on the target host stops immediately, without a clean shutdown.")
    private boolean force;

    FenceCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (serverOptions.isSelectedByAddress()) {
            throw new CommandFailed(
                    Exit.USAGE, "this command uses the fence agents of this host; run it there without --at");
        }
        OptionalInt asServer = new ServersUser(shell, serverOptions).runAsOwner(spec);
        return asServer.isPresent() ? asServer.getAsInt() : fence();
    }

    private int fence() throws InterruptedException {
        FenceFile file = PackageSettings.of(serverOptions.settings(shell))
                .fenceFile()
                .map(FenceFile::read)
                .orElseThrow(() ->
                        new CommandFailed(Exit.FAILED, "no fence agents are configured; set " + FenceFile.SETTING));
        FenceChain agents =
                file.find(node).orElseThrow(() -> new CommandFailed(Exit.FAILED, file.describeMissing(node)));
        if (!force) {
            throw new CommandFailed(
                    Exit.USAGE,
                    "this command cuts the power to " + node + "; make sure that the node runs no package and that"
                            + " the other nodes have a quorum, then repeat the command with --force");
        }
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            Optional<String> failure = agents.fence(programs.exec(), why -> shell.say("warning: " + why));
            if (failure.isPresent()) {
                throw new CommandFailed(Exit.FAILED, node + " could not be fenced: " + failure.get());
            }
        }
        shell.print("the agent has fenced " + node + "; check with awa status that only that node went offline");
        return Exit.DONE;
    }
}
