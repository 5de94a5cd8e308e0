package io.arewealive.standalone.command.setup;

import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.KeyRenewal;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.client.ServersKeys;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Manages the TLS keys of a running cluster. */
@Command(name = "keys", description = "Manage the TLS keys of the cluster.", synopsisSubcommandLabel = "COMMAND")
public final class KeysGroup extends Group {

    private final Shell shell;

    public KeysGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new RenewCommand(shell), new CertificateCommand(shell));
    }

    @Command(
            name = "certificate",
            description = "Print the certificate that JMX and HTTP clients must trust, in PEM format.")
    private static final class CertificateCommand implements Callable<Integer> {

        private static final int LINE_LENGTH = 64;

        private final Shell shell;

        @Mixin
        private ServerOptions serverOptions = new ServerOptions();

        CertificateCommand(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws CertificateEncodingException {
            ClusterKeys keys = ServersKeys.of(serverOptions.settings(shell).security())
                    .orElseThrow(() -> new CommandFailed(
                            Exit.CONFIGURATION,
                            "no keys are configured here; specify the server's configuration file with --config FILE"));
            byte[] certificate = keys.presentedCertificate().getEncoded();
            String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(certificate);
            shell.print(List.of("-----BEGIN CERTIFICATE-----", lines, "-----END CERTIFICATE-----"));
            return Exit.DONE;
        }
    }

    @Command(
            name = "renew",
            description = "Rotate the TLS keys on all nodes, without downtime.",
            footer = {
                "",
                "All nodes must be online. If the command is interrupted, the cluster keeps working; run"
                        + " the command again."
            })
    private static final class RenewCommand extends ServerCommand {

        RenewCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            serverOptions().waitAtLeast(KeyRenewal.MAX_DURATION);
        }

        @Override
        protected int execute(Server server) {
            return HeartbeatAnswer.of(server, "{\"level\":\"keys\",\"command\":{\"action\":\"renew\"}}")
                    .show(shell(), printing());
        }
    }
}
