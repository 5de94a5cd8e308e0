package io.arewealive.standalone.command.setup;

import io.arewealive.core.security.JoinToken;
import io.arewealive.core.security.JoinTokens;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Seconds;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.ServersKeys;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import jakarta.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates and revokes the join tokens of the local server. */
@Command(
        name = "join-token",
        description = "Manage join tokens, which let new servers fetch the cluster's keys from this server.",
        synopsisSubcommandLabel = "COMMAND")
public final class JoinTokenGroup extends Group {

    private static final int DEFAULT_MINUTES = 30;

    private final Shell shell;

    public JoinTokenGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new CreateCommand(shell), new RevokeCommand(shell));
    }

    /** Creates a token with the default lifetime, and prints the command that uses it. */
    static void printNew(Shell shell, Server server) {
        shell.print(create(server, Duration.ofMinutes(DEFAULT_MINUTES)).lines());
    }

    private record Invitation(String address, JoinToken token, Instant expiry) {

        String command() {
            return "awa join " + address + " --token " + token.text();
        }

        List<String> lines() {
            return List.of(
                    "run this command on each new server before " + expiry + "; anyone who has the token can join the"
                            + " cluster:",
                    "  " + command());
        }
    }

    private static Invitation create(Server server, Duration lifetime) {
        ClusterStatus status = server.status();
        NodeStatus self = status.nodes().stream()
                .filter(node -> node.id().equals(status.viewerId()))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED, "this server is not in a cluster yet; see why with: awa status"));
        Instant expiry = Instant.now().plus(lifetime).plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        return new Invitation(
                Node.address(self.host(), self.port()), new JoinTokens(ServersKeys.of(server)).create(expiry), expiry);
    }

    private abstract static class LocalCommand extends ServerCommand {

        LocalCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            if (serverOptions().isSelectedByAddress()) {
                throw new CommandFailed(
                        Exit.USAGE,
                        "join tokens are stored as files on the server; run this command on the server's host,"
                                + " without --at");
            }
        }
    }

    @Command(name = "create", description = "Create a join token, and print the command to run on the new servers.")
    private static final class CreateCommand extends LocalCommand {

        @Option(
                names = "--ttl",
                paramLabel = "S",
                converter = Seconds.class,
                description = "Lifetime of the token, up to 60m (default: " + DEFAULT_MINUTES + "m).")
        private Duration lifetime = Duration.ofMinutes(DEFAULT_MINUTES);

        CreateCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            Invitation invitation = create(server, lifetime);
            if (printing().json()) {
                shell().print(JsonText.pretty(Json.createObjectBuilder()
                        .add("address", invitation.address())
                        .add("token", invitation.token().text())
                        .add("expires", invitation.expiry().toString())
                        .add("command", invitation.command())
                        .build()));
            } else {
                shell().print(invitation.lines());
            }
            return Exit.DONE;
        }
    }

    @Command(name = "revoke", description = "Revoke all join tokens of this server.")
    private static final class RevokeCommand extends LocalCommand {

        RevokeCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            int revoked = new JoinTokens(ServersKeys.of(server)).revokeAll();
            shell().print(
                            printing().json()
                                    ? JsonText.pretty(Json.createObjectBuilder()
                                            .add("revoked", revoked)
                                            .build())
                                    : "revoked join tokens: " + revoked);
            return Exit.DONE;
        }
    }
}
