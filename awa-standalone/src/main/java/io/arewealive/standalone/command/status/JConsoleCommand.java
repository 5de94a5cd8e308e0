package io.arewealive.standalone.command.status;

import io.arewealive.internal.show.FailureText;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.DataDirectoryFinder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Opens JConsole with the AWA tab, and runs until the user closes JConsole. */
@Command(name = "jconsole", description = "Open JConsole with the AWA tab for the local server or an embedded node.")
public final class JConsoleCommand implements Callable<Integer> {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final Shell shell;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Connect to the local server that uses this data directory.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the location of the data directory from this configuration file.")
    private @Nullable Path config;

    public JConsoleCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws InterruptedException {
        JConsoleProgram program = JConsoleProgram.find(shell.sources().get());
        Path directory = new DataDirectoryFinder(shell.sources(), config).findServer(data, shell.servers());
        // Test the connection to a standalone server first, because JConsole would not say why a connection fails. Skip
        // this test for an application, whose node may still be starting: the AWA tab waits for it. For an
        // application, attaching to its JVM below serves as the test.
        if (!shell.servers().isEmbedded(directory)) {
            shell.servers().of(directory, CONNECT_TIMEOUT).close();
        }
        ProcessBuilder builder = program.processFor(shell.servers().access(directory));
        try {
            int code = builder.inheritIO().start().waitFor();
            if (code != 0) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "JConsole exited with code " + code + "; check that this user may open windows on the display");
            }
            return Exit.DONE;
        } catch (IOException e) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "cannot start " + program.executable() + ": " + FailureText.of(e)
                            + "; set JAVA_HOME to a working JDK");
        }
    }
}
