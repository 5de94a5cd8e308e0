package io.arewealive.standalone.command.failover;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.hook.ScriptDriver;
import io.arewealive.core.failover.hook.ScriptDriver.Script;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.failover.Failover;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.jmx.RemoteDriver;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.AskingCommand;
import io.arewealive.standalone.clustd.ClustdFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a hook (driver) for the local server, in a process separate from the server. */
@Command(
        name = "driver",
        description = {
            "Run a hook program for the local server. The program is called with \"start\" when the"
                    + " node becomes the leader, and with \"stop\" when the node loses leadership or is not the"
                    + " leader at startup.",
            "If the server exits, hangs or is disconnected, the program is stopped before another node"
                    + " becomes the leader."
        })
public final class DriverCommand extends AskingCommand implements Callable<Integer> {

    @Option(
            names = "--exec",
            paramLabel = "FILE",
            description =
                    "The program to run. Its environment contains AWA_LEADERSHIP, AWA_NODE, AWA_TOKEN and AWA_BEFORE.")
    private @Nullable Path file;

    @Option(
            names = "--clustd",
            paramLabel = "FILE",
            description = "Instead of a program, run the script from this config.yml of clustd's shell driver.")
    private @Nullable Path clustd;

    @Option(
            names = "--leadership",
            paramLabel = "L",
            description = "Leadership that the driver follows (default:" + " master).")
    private String leadership = LeadershipStatus.MASTER;

    @Option(names = "--name", paramLabel = "N", description = "Name of the driver (default: the file name).")
    private @Nullable String name;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            converter = Times.class,
            description = "Timeout for each start or stop call (default: 10s).")
    private Duration limit = ScriptDriver.DEFAULT_TIMEOUT;

    public DriverCommand(Shell shell) {
        super(shell);
    }

    @Override
    public Integer call() throws InterruptedException {
        if ((file == null) == (clustd == null)) {
            throw usageError("specify what to run: --exec PROGRAM, or --clustd FILE");
        }
        Script script = file == null ? clustd(Objects.requireNonNull(clustd)) : program(file);
        String driverName = Node.requireName(Optional.ofNullable(name)
                .orElseGet(() -> file == null ? "clustd" : file.getFileName().toString()));
        if (serverOptions().isSelectedByAddress()) {
            throw usageError("a driver must run on the same machine as its server; use --data DIR instead of --at");
        }
        if (!Failover.isName(leadership)) {
            throw usageError("\"" + leadership + "\" is not a valid leadership name; list all leaderships with: awa"
                    + " leadership list");
        }
        Path data = serverOptions().dataDirectory(shell());
        Supplier<RemoteServer> server = () -> shell().servers().access(data);
        var threads = new Threads("driver", System::nanoTime);
        threads.start();
        var driver = new ScriptDriver(driverName, script);
        driver.setExecutor(new NodeExec(
                threads, ExecSettings.NOTHING, new ProgramRunner(threads, System::nanoTime), InstantSource.system()));
        RemoteDriver remoteDriver = RemoteDriver.open(server, driverName, leadership, driver);
        Runtime.getRuntime()
                .addShutdownHook(threads.single(
                        "awa-stop", remoteDriver::close)); // the started program must not outlive the driver
        shell().say("driver " + driverName + " follows leadership " + leadership + "; Ctrl-C stops it");
        new CountDownLatch(1).await();
        return Exit.DONE;
    }

    private Path resolve(Path typed) {
        return shell().sources().get().workingDirectory().resolve(typed);
    }

    private Script program(Path typed) {
        Path program = resolve(typed);
        if (!Files.isExecutable(program) || Files.isDirectory(program)) {
            throw new CommandFailed(
                    Exit.FAILED,
                    program + " is not an executable file; create it, and make it" + " executable with: chmod +x");
        }
        return new Script(
                List.of(program.toString(), "start"),
                List.of(program.toString(), "stop"),
                Optional.empty(),
                Map.of(),
                limit);
    }

    private Script clustd(Path typed) {
        try {
            return new ClustdFile(resolve(typed)).script(limit);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(Exit.FAILED, String.valueOf(e.getMessage()));
        }
    }
}
