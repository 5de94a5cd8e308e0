package io.arewealive.standalone.client;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.demo.LaunchCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs a command of root as the user of the server, who owns the data directory. Root can read every file, so it would miss permission
 * problems of that user.
 */
public final class ServersUser {

    private final Shell shell;
    private final ServerOptions serverOptions;

    public ServersUser(Shell shell, ServerOptions serverOptions) {
        this.shell = shell;
        this.serverOptions = serverOptions;
    }

    /** Repeats the whole command as that user and returns its exit code; empty if this process already runs as the right user. */
    public OptionalInt runAsOwner(CommandSpec command) throws InterruptedException {
        Optional<String> user = find();
        if (user.isEmpty()) {
            return OptionalInt.empty();
        }
        shell.say("awa: running as user " + user.get() + ", the owner of the server's data");
        List<String> words = new ArrayList<>(List.of("runuser", "-u", user.get(), "--"));
        words.addAll(LaunchCommand.likeThisProcess(command.root().userObject().getClass())
                .command());
        words.addAll(command.root().commandLine().getParseResult().originalArgs());
        try {
            return OptionalInt.of(new ProcessBuilder(words).inheritIO().start().waitFor());
        } catch (IOException e) {
            shell.say("awa: could not switch users, so running as root, with access to every file: " + e.getMessage());
            return OptionalInt.empty();
        }
    }

    private Optional<String> find() {
        if (!Ownership.isRoot()) {
            return Optional.empty();
        }
        Path named = new DataDirectoryFinder(shell.sources(), serverOptions.config()).find(serverOptions.data());
        return Stream.concat(Stream.of(named), shell.servers().here().stream())
                .filter(Files::isDirectory)
                .findFirst()
                .flatMap(Ownership::owner)
                .filter(owner -> !Ownership.ROOT.equals(owner));
    }
}
