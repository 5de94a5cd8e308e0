package io.arewealive.standalone.cli;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command with subcommands, such as {@code node list}. */
public abstract class Group implements Runnable {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Returns the subcommands. */
    protected abstract List<Object> commands();

    @Override
    public void run() {
        String words = spec.subcommands().keySet().stream().collect(Collectors.joining(", "));
        throw new ParameterException(spec.commandLine(), "missing subcommand, one of: " + words);
    }

    public static CommandLine line(Group group) {
        var line = new CommandLine(group);
        group.commands().forEach(line::addSubcommand);
        return line;
    }
}
