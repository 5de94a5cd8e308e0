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
 * If root has started a command, runs the command again as the server's user, who owns the data directory. Root can
 * read every file, so a command that runs as root would not notice that user's permission problems.
 */
public final class ServersUser {

    private final Shell shell;
    private final ServerOptions serverOptions;

    public ServersUser(Shell shell, ServerOptions serverOptions) {
        this.shell = shell;
        this.serverOptions = serverOptions;
    }

    /**
     * Runs the whole command again as the server's user, and returns its exit code. Returns empty if the caller must
     * run the command itself, because no user switch is needed or the switch failed.
     */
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
