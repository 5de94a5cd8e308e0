package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.failover.Packages;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.WriteCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "address",
        description = "Create a package that consists only of virtual IP addresses. One node holds the addresses,"
                + " and another node takes over if that node fails.",
        footer = {"", "The addresses can be assigned only to nodes whose awa.packages.networks setting allows them."})
final class PackageAddressCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "IP/LENGTH",
            description = "A virtual IP address and its network prefix length (default without a length: only"
                    + " this address).")
    private List<String> addresses = List.of();

    @Option(
            names = "--netdev",
            paramLabel = "DEVICE",
            description = "Network interface for the addresses (default: the interface that has an address in the"
                    + " same network).")
    private Optional<String> device = Optional.empty();

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Nodes that may run the package, in order of preference (default: all nodes that can run it).")
    private List<String> nodes = List.of();

    @Option(
            names = "--before",
            split = ",",
            paramLabel = "PACKAGE",
            description = "Packages that start after this one and stop before it.")
    private List<String> before = List.of();

    @Option(
            names = "--together",
            split = ",",
            paramLabel = "PACKAGE",
            description = "Packages that must run on the same node as this package.")
    private List<String> together = List.of();

    @Option(
            names = "--apart",
            split = ",",
            paramLabel = "PACKAGE",
            description = "Packages that must not run on the same node as this package.")
    private List<String> apart = List.of();

    @Option(names = "--ignore-link", description = "Do not move the package when its network interface loses the link.")
    private boolean ignoresLink;

    @Option(
            names = "--ping-address",
            paramLabel = "IP",
            description = "Move the package away from a node that cannot reach this address, such as the gateway.")
    private Optional<String> ping = Optional.empty();

    PackageAddressCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected Outcome edit(Server server, CommandId id, Duration timeout) {
        Map<String, String> variables = new TreeMap<>(Map.of(Packages.SCRIPTED, "no"));
        for (int i = 0; i < addresses.size(); i++) {
            String suffix = "_" + i;
            variables.put("ip" + suffix, addresses.get(i));
            device.ifPresent(each -> variables.put("netdev" + suffix, each));
        }
        variables.put(Packages.NODES, String.join(",", nodes));
        ping.ifPresent(each -> variables.put(PackageVariables.PING, each));
        if (ignoresLink) {
            variables.put(PackageVariables.IGNORE_LINK, "yes");
        }
        variables.put("before", String.join(",", before));
        variables.put("together", String.join(",", together));
        variables.put("apart", String.join(",", apart));
        return KnownPackages.define(shell(), server, id, Node.requireName(name), variables, timeout);
    }
}
