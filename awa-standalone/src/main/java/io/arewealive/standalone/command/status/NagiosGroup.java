package io.arewealive.standalone.command.status;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.NagiosObjects;
import io.arewealive.status.ClusterStatus;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Generates the configuration of Nagios, Icinga and compatible monitoring systems. */
@Command(
        name = "nagios",
        description = "Generate configuration for Nagios and Icinga, which monitor the cluster with bin/check_awa.",
        synopsisSubcommandLabel = "COMMAND")
public final class NagiosGroup extends Group {

    private final Shell shell;

    public NagiosGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ConfigCommand(shell));
    }

    @Command(
            name = "config",
            description =
                    "Print configuration objects for the cluster, its permanent nodes, services, jobs and packages.",
            footer = {
                "",
                "The objects call check_awa with the SNMP settings in /etc/awa-snmp, a directory that"
                        + " contains an snmp.conf; see docs/nagios.md. After you add or remove a node, service,"
                        + " job or package, run this command again and reload the objects."
            })
    private static final class ConfigCommand extends ServerCommand {

        @Option(names = "--icinga", description = "Print objects for Icinga 2 instead of Nagios.")
        private boolean icinga;

        @Option(
                names = "--hosts",
                paramLabel = "HOST[:PORT]",
                split = ",",
                description =
                        "SNMP agents to query, in this order; IPv6 addresses need brackets (default: up to three nodes"
                                + " at port 1161, permanent ones if there are any, online ones first).")
        private List<String> hosts = List.of();

        ConfigCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            hosts.forEach(host -> {
                try {
                    NagiosObjects.requireAgent(host);
                } catch (IllegalArgumentException e) {
                    throw usageError("--hosts: " + e.getMessage());
                }
            });
        }

        @Override
        protected int execute(Server server) {
            ClusterStatus status = server.status();
            if (hosts.isEmpty() && NagiosObjects.needsHosts(status)) {
                shell().print("# These addresses may change with the next deployment. Use --hosts to specify a stable"
                        + " host name.");
            }
            var objects = NagiosObjects.of(status, hosts);
            shell().print(icinga ? objects.icinga() : objects.nagios());
            return Exit.DONE;
        }
    }
}
