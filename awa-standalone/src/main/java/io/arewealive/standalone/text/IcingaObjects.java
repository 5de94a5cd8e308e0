package io.arewealive.standalone.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes {@link NagiosObjects} in the syntax of Icinga 2. */
record IcingaObjects(NagiosObjects objects) {

    /**
     * Sets the contacts of a host. Icinga's default notification rules apply only to hosts that have this variable, and
     * to their services.
     */
    private static final String HOST_CONTACTS = "  vars.notification[\"mail\"] = { groups = [ \"icingaadmins\" ] }";

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(
                "// The cluster " + objects.cluster() + ", by awa nagios config --icinga.",
                "object CheckCommand \"" + objects.command() + "\" {",
                "  command = [ PluginDir + \"/check_awa\" ]",
                "  arguments = {",
                "    \"--conf\" = \"/etc/awa-snmp\"",
                "    \"--cluster\" = \"" + objects.cluster() + "\"",
                "    \"-H\" = \"$awa_hosts$\"",
                "    \"--node\" = \"$awa_node$\"",
                "    \"--except-offline\" = \"$awa_except_offline$\"",
                "    \"--except\" = \"$awa_except$\"",
                "    \"--service\" = \"$awa_service$\"",
                "    \"--job\" = \"$awa_job$\"",
                "    \"--package\" = \"$awa_package$\"",
                "    \"--health\" = \"$awa_health$\"",
                "    \"--dependent\" = { set_if = \"$awa_dependent$\" }",
                "    \"--nodes-only\" = { set_if = \"$awa_nodes_only$\" }",
                "    \"--quorum\" = \"$awa_quorum$\"",
                "    \"-w\" = \"$awa_warning$\"",
                "    \"-c\" = \"$awa_critical$\"",
                "    \"--min-online\" = \"$awa_min_online$\"",
                "  }",
                "}",
                // Define a separate check command with extra arguments for the Icinga host that represents the cluster.
                // If the arguments were host variables instead, the host's services would inherit them.
                "object CheckCommand \"" + objects.command() + "-answers\" {",
                "  import \"" + objects.command() + "\"",
                "  arguments += {",
                "    \"-w\" = \"offline=999999\"",
                "    \"--quorum\" = \"ok\"",
                "  }",
                "}"));
        objects.nodes()
                .forEach(node -> lines.addAll(List.of(
                        "object Host \"" + node.name() + "\" {",
                        "  check_command = \"" + objects.command() + "\"",
                        "  " + (NagiosObjects.isV6(node) ? "address6" : "address") + " = \"" + node.host() + "\"",
                        "  vars.awa_hosts = \"" + objects.hosts() + "\"",
                        "  vars.awa_node = \"" + node.name() + "\"",
                        HOST_CONTACTS,
                        "  check_interval = 1m",
                        "  retry_interval = 30s",
                        "}")));
        lines.addAll(List.of(
                "object Host \"" + objects.clusterHost() + "\" {",
                "  check_command = \"" + objects.command() + "-answers\"",
                "  vars.awa_hosts = \"" + objects.hosts() + "\"",
                HOST_CONTACTS,
                // Use a short interval, so that the cluster host fails before its dependent hosts reach a hard state.
                "  check_interval = 30s",
                "  retry_interval = 30s",
                "}",
                "object Service \"awa\" {",
                "  host_name = \"" + objects.clusterHost() + "\"",
                "  check_command = \"" + objects.command() + "\"",
                "  vars.awa_hosts = \"" + objects.hosts() + "\""));
        if (!objects.nodes().isEmpty()) {
            lines.add("  vars.awa_except_offline = \"" + objects.names() + "\"");
        }
        if (!objects.checks().isEmpty()) {
            lines.add("  vars.awa_except = \"" + objects.references() + "\"");
        }
        lines.addAll(List.of("  check_interval = 1m", "  retry_interval = 30s", "}"));
        if (!objects.nodes().isEmpty()) {
            lines.addAll(dependency(
                    "Host", "awa", "host.check_command == \"" + objects.command() + "\" && host.vars.awa_node"));
        }
        // Give each host or service only one dependency. Icinga 2.12 and 2.13 treat multiple dependencies as a
        // redundancy group, which fails only if all of the dependencies fail.
        lines.addAll(dependency(
                "Service", "awa", "host.name == \"" + objects.clusterHost() + "\" && service.name == \"awa\""));
        if (!objects.checks().isEmpty()) {
            lines.addAll(objectChecks());
        }
        return lines;
    }

    /**
     * Returns the checks of services, jobs, packages and health checks, and a quorum check that sends no notifications.
     *
     * <p>The other checks are UNKNOWN while there is no quorum. They depend on the quorum check, so that Icinga
     * suppresses their notifications during that time. A filter for the UNKNOWN state cannot be used instead, because
     * Icinga filters states per notification, not per service.
     */
    private List<String> objectChecks() {
        List<String> lines = new ArrayList<>(service(
                "quorum",
                "vars.awa_nodes_only = true",
                "vars.awa_warning = \"offline=999999\"",
                "enable_notifications = false",
                "check_interval = 30s"));
        for (ObjectCheck check : objects.checks()) {
            lines.addAll(service(
                    check.description(),
                    "vars.awa_" + check.kind() + " = \"" + check.name() + "\"",
                    "vars.awa_dependent = true",
                    "check_interval = 1m"));
        }
        lines.addAll(dependency(
                "Service",
                "quorum",
                "host.name == \"" + objects.clusterHost() + "\" && service.vars.awa_dependent",
                "parent_service_name = \"quorum\""));
        return lines;
    }

    private List<String> service(String name, String... attributes) {
        List<String> lines = new ArrayList<>(List.of(
                "object Service \"" + name + "\" {",
                "  host_name = \"" + objects.clusterHost() + "\"",
                "  check_command = \"" + objects.command() + "\"",
                "  vars.awa_hosts = \"" + objects.hosts() + "\""));
        Stream.of(attributes).forEach(attribute -> lines.add("  " + attribute));
        lines.addAll(List.of("  retry_interval = 30s", "}"));
        return lines;
    }

    private List<String> dependency(String type, String name, String condition, String... attributes) {
        List<String> lines = new ArrayList<>(List.of(
                "apply Dependency \"" + name + "-" + objects.cluster() + "\" to " + type + " {",
                "  parent_host_name = \"" + objects.clusterHost() + "\""));
        Stream.of(attributes).forEach(attribute -> lines.add("  " + attribute));
        lines.addAll(List.of("  ignore_soft_states = false", "  assign where " + condition, "}"));
        return lines;
    }
}
