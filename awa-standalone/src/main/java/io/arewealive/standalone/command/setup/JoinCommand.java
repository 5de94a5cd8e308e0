package io.arewealive.standalone.command.setup;

import io.arewealive.core.security.Init;
import io.arewealive.core.security.InitRequest;
import io.arewealive.core.security.JoinClient;
import io.arewealive.core.security.JoinToken;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.TextFile;
import io.arewealive.standalone.system.Installation;
import io.arewealive.standalone.system.StartMarker;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets up a new server with the files of a running one. */
@Command(
        name = "join",
        description = "Fetch the keys and settings of a cluster with a join token, and set up this server.",
        footer = {
            "",
            "awa join-token create prints the awa join command to run. If AWA is installed as a system"
                    + " package, awa join also starts the service."
        })
public final class JoinCommand implements Callable<Integer> {

    private static final int MAX_TOKEN_BYTES = 1_024;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Shell shell;

    @Parameters(paramLabel = "HOST:PORT", description = "The server that created the join token.")
    private String address = "";

    @Option(
            names = "--token",
            paramLabel = "T",
            required = true,
            description = "The join token, or - to read it from stdin.")
    private String token = "";

    @Option(
            names = "--witness",
            description = "Join as a witness: a node that only votes, used as the third host for a pair of nodes.")
    private boolean witness;

    @Option(
            names = "--replace",
            description = "Permanently replace the offline node with the same name. Requires an empty data directory.")
    private boolean replace;

    @Mixin
    private NewServerOptions server = new NewServerOptions();

    public JoinCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws InterruptedException {
        HostPort peer = HostPort.parse(address);
        var client = new JoinClient(
                peer.host(),
                peer.port(),
                JoinToken.parse(
                        token.equals("-") ? TextFile.read(shell, token, MAX_TOKEN_BYTES, "a join token") : token));
        InitRequest request =
                server.request(shell, Optional.empty(), false, Optional.empty(), Optional.of(peer.toString()));
        if (server.isPackagedServer(shell)) {
            KnownNodes.read(Installation.DATA).ifPresent(JoinCommand::refuse);
        }
        Map<String, String> overrides = witness ? Map.of("awa.node.witness", "true") : Map.of();
        shell.print(Init.join(request, client, server.settings(shell), overrides));
        if (server.start(shell, replace ? Optional.of(StartMarker.REPLACE) : Optional.empty())) {
            requireJoined();
        }
        return Exit.DONE;
    }

    private static void refuse(KnownNodes known) {
        throw new CommandFailed(
                Exit.FAILED,
                "nothing was changed: " + Installation.DATA + " already contains the data of node " + known.self()
                        + " in a cluster named " + known.cluster()
                        + ". To leave that cluster, or to replace that node, run the following command as root. It"
                        + " moves the existing data and keys aside. Then join again:\n  "
                        + Installation.resetCommand());
    }

    private void requireJoined() {
        try (Server started = shell.servers().of(Installation.DATA, TIMEOUT)) {
            ClusterStatus status = started.status();
            if (!status.synced() || !status.quorum()) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "the server is running but has not joined the cluster yet, and keeps trying; see why with:"
                                + " awa status");
            }
            shell.print(status.viewer() + " has joined; see the cluster with: awa status");
        }
    }
}
