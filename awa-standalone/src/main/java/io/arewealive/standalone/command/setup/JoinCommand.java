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
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets up a new server with the files of a running server, or with the keys in an application's database. */
@Command(
        name = "join",
        description =
                "Fetch the keys of a cluster with a join token or from an application's database, and set up this server.",
        footer = {
            "",
            "awa join-token create prints the awa join command to run. If AWA is installed as a system"
                    + " package, awa join also starts the service."
        })
public final class JoinCommand implements Callable<Integer> {

    private static final int MAX_TOKEN_BYTES = 1_024;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Shell shell;

    @Parameters(
            paramLabel = "HOST:PORT|JDBC-URL",
            description =
                    "The server that created the join token, or the database of an application that stores its keys there.")
    private String address = "";

    @Option(
            names = "--token",
            paramLabel = "T",
            description = "The join token, or - to read it from stdin. Required with HOST:PORT.")
    private @Nullable String token;

    @Option(names = "--snmp", description = "Also run the SNMP agent, on all addresses of this machine.")
    private boolean snmp;

    @Mixin
    private ApplicationOptions application = new ApplicationOptions();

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
        if (address.startsWith("jdbc:")) {
            joinApplication();
        } else {
            joinServer();
        }
        if (server.start(shell, replace ? Optional.of(StartMarker.REPLACE) : Optional.empty())) {
            requireJoined();
        }
        return Exit.DONE;
    }

    private void joinServer() {
        HostPort peer = HostPort.parse(address);
        if (token == null || application.isAnyGiven()) {
            throw new CommandFailed(
                    Exit.USAGE,
                    "HOST:PORT requires --token, and none of the options for a JDBC URL; awa join-token create prints the command");
        }
        var client = new JoinClient(
                peer.host(),
                peer.port(),
                JoinToken.parse(
                        token.equals("-") ? TextFile.read(shell, token, MAX_TOKEN_BYTES, "a join token") : token));
        shell.print(Init.join(request(Optional.empty(), peer.toString()), client, server.settings(shell), overrides()));
    }

    private void joinApplication() {
        if (token != null) {
            throw new CommandFailed(Exit.USAGE, "a JDBC URL needs no join token; omit --token");
        }
        ApplicationOptions.Application found = application.find(shell, address);
        Map<String, String> overrides = overrides();
        overrides.put("awa.master", "false"); // this server only watches the application
        shell.print(Init.joinApplication(
                request(Optional.of(found.cluster()), found.addresses()),
                found.keys(),
                server.settings(shell),
                overrides));
    }

    private InitRequest request(Optional<String> cluster, String peers) {
        InitRequest request = server.request(shell, Optional.empty(), false, cluster, Optional.of(peers));
        if (server.isPackagedServer(shell)) {
            KnownNodes.read(Installation.DATA).ifPresent(JoinCommand::refuse);
        }
        return request;
    }

    private Map<String, String> overrides() {
        Map<String, String> overrides = new TreeMap<>();
        if (witness) {
            overrides.put("awa.node.witness", "true");
        }
        if (snmp) {
            overrides.put("awa.snmp.enabled", "true");
            overrides.put("awa.snmp.bind", "0.0.0.0");
        }
        return overrides;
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
