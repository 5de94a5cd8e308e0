package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.packages.StorageProblems;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.WriteCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = "Create or update a package from a control script that is installed on the package's nodes."
                + " The script defines the timeouts and the preferred owner.")
final class PackageInitCommand extends WriteCommand {

    @Parameters(
            paramLabel = "FILE",
            description = "The control script, which has the same name as the package, or a NAME.properties file.")
    private Path file = Path.of("");

    PackageInitCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected Outcome edit(Server server, CommandId id, Duration timeout) {
        var variables =
                new ScriptVariables(shell().sources().get().workingDirectory().resolve(file));
        String name = Node.requireName(variables.name());
        Map<String, String> values = variables.values();
        variables.warnings().forEach(warning -> shell().say("warning: " + warning));
        if (variables.usesBlockStorage() && !isFenced(server, PackageVariables.definitionOf(values))) {
            shell().say("warning: package " + name + ": " + StorageProblems.MESSAGE + "; " + StorageProblems.REMEDY);
        }
        return KnownPackages.define(shell(), server, id, name, values, timeout);
    }

    private static boolean isFenced(Server server, PackageDefinition definition) {
        return definition.fences()
                || definition.watchdog()
                || server.settings().effective().stream()
                        .anyMatch(setting -> setting.key().equals(FenceFile.SETTING));
    }
}
