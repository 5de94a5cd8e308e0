package io.arewealive.standalone;

import io.arewealive.core.security.Init;
import io.arewealive.core.security.InitRequest;
import io.arewealive.core.security.JoinClient;
import io.arewealive.core.security.JoinToken;
import io.arewealive.core.settings.HostPort;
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
            "awa join-token create prints this command. If AWA is installed as a package, it also starts the service."
        })
final class JoinCommand implements Callable<Integer> {

    private static final int MAX_TOKEN_BYTES = 1_024;

    private final Shell shell;

    @Parameters(paramLabel = "HOST:PORT", description = "The server that has created the join token.")
    private String address = "";

    @Option(
            names = "--token",
            paramLabel = "T",
            required = true,
            description = "The join token; - reads it from stdin.")
    private String token = "";

    @Mixin
    private NewServerOptions server = new NewServerOptions();

    JoinCommand(Shell shell) {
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
        shell.print(Init.join(request, client, server.settings(shell)));
        if (server.start(shell, "")) {
            shell.print("see the cluster with: awa status");
        }
        return Exit.DONE;
    }
}
