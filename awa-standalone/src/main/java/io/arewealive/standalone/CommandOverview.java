package io.arewealive.standalone;

import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in {@code awa --help}, grouped by task. */
final class CommandOverview {
    private static final String TEXT = """

            Set up:
              demo                 Try three servers on this machine
              init                 Create a cluster, or the settings of this server
              join                 Join a cluster with a token
              join-token           Create or revoke join tokens
              server               Run a server in the foreground
              config               Show, check and change settings
              keys                 Manage the TLS keys

            Observe:
              status               Show all nodes and the current problems
              events               Show the event history
              history              Show outages and availability
              jconsole             Open JConsole with the AWA tab
              mib                  Print the SNMP MIB
              nagios               Generate configuration for Nagios and Icinga

            Run work on one node:
              package              Manage failover of virtual IP addresses, disks and programs
              schedule             Show, run and pause jobs
              leadership           Show leaderships and their leaders
              lock                 List and release locks
              master               Show the master of the cluster
              driver               Run a hook when this node gains or loses a leadership
              kv                   Read and write the key-value store

            Monitor and repair:
              services             Show, start and stop monitored services
              instances            Show, start and stop the machines that services run on
              action               Show and manage unfinished actions
              command              Send a JSON command
              check                Run checks and repairs on all nodes
              local-check          Run checks on one node, without repairs
              exec                 Show and test the programs that this node may run

            Maintain the cluster:
              node                 Show and edit the node table
              changes              Show the changes of the node table
              member               Show, add and remove voters
              maintenance          Turn maintenance mode on or off
              receivers            Test alert receivers
              rehearse             Simulate the loss of a node or zone

            Diagnose and recover:
              doctor               Check this machine and its settings
              bundle               Collect diagnostics in a zip file
              log                  Show and test the replicated log
              backup               Write a backup
              restore              Create a cluster from a backup
              recover              Continue alone after the quorum is permanently lost

            Other:
              generate-completion  Print a completion script for bash and zsh
              help                 Show help for a command
            """;

    private CommandOverview() {}

    static void addTo(CommandLine main) {
        main.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        main.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> TEXT);
    }
}
