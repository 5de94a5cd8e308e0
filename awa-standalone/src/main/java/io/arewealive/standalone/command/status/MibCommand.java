package io.arewealive.standalone.command.status;

import io.arewealive.jmx.Server;
import io.arewealive.snmp.Mib;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.text.SnmptrapdUsers;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints the MIB and the SNMPv3 user definitions for monitoring systems. */
@Command(
        name = "mib",
        description = "Print AWA-MIB, the SNMP MIB from which monitoring systems read object names and types.",
        footer = {
            "",
            "The same MIB is shipped as share/AWA-MIB.txt. If you use a different root OID, set"
                    + " awa.snmp.root-oid to the same value on the servers."
        })
public final class MibCommand implements Callable<Integer> {

    private final Shell shell;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--root",
            paramLabel = "OID",
            description = "Root OID of the objects. Must match awa.snmp.root-oid on the servers (default:"
                    + " ${DEFAULT-VALUE}).")
    private String root = Mib.DEFAULT_ROOT;

    @Option(
            names = "--snmptrapd",
            description = "Print the user definitions for Net-SNMP's snmptrapd.conf. This option queries the server.")
    private boolean snmptrapd;

    @Mixin
    private ServerOptions serverOptions = new ServerOptions();

    public MibCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (snmptrapd) {
            printUsers();
        } else {
            shell.print(text());
        }
        return Exit.DONE;
    }

    private void printUsers() {
        try (Server server = serverOptions.connect(shell)) {
            List<String> lines =
                    SnmptrapdUsers.lines(server.status(), server.settings().effective());
            if (lines.isEmpty()) {
                throw new CommandFailed(
                        Exit.FAILED, "the server has no SNMPv3 user; create one with awa init, see awa.snmp.users");
            }
            shell.print(lines);
        }
    }

    private String text() {
        try {
            return Mib.text(root);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--root: " + e.getMessage(), e);
        }
    }
}
