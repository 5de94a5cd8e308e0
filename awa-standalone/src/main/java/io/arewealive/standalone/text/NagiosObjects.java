package io.arewealive.standalone.text;

import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates the configuration objects for Nagios and Icinga 2. Each permanent node gets a host, which is up while the
 * cluster reports the node as online. The cluster also gets a host, with one check for each service, job, package and
 * health check, and one check for all other problems.
 *
 * @param cluster the name of the cluster
 * @param nodes the nodes that get a host
 * @param checks the objects that get their own check
 * @param hosts the SNMP agents to query, separated by commas
 */
public record NagiosObjects(String cluster, List<NodeStatus> nodes, List<ObjectCheck> checks, String hosts) {

    /**
     * Sets the contacts of a host, because the default template {@code generic-host} has none. The plus sign keeps any
     * groups that a user has added to the template.
     */
    private static final String HOST_CONTACTS = "    contact_groups +admins";

    /**
     * Disables flap detection. Nagios sends no problem notifications for a flapping object, and two job failures are
     * enough to make an object flap.
     */
    private static final String NO_FLAP_DETECTION = "    flap_detection_enabled 0";

    private static final int DEFAULT_AGENT_COUNT = 3;
    private static final Pattern AGENT = Pattern.compile("(?:\\[(?<address>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(?:%[^]]+)?)]"
            + "|(?<name>[^:\\[\\]]+))(?::(?<port>\\d{1,5}))?");

    /** Copies the lists. */
    public NagiosObjects {
        nodes = List.copyOf(nodes);
        checks = List.copyOf(checks);
    }

    /**
     * Returns the objects for the nodes in this status.
     *
     * @param hosts the agents to query; if empty, three nodes are selected: online nodes first, and nodes that were
     *     never seen only if there are no others
     */
    public static NagiosObjects of(ClusterStatus status, List<String> hosts) {
        List<String> asked = hosts.isEmpty() ? defaultAgents(status.nodes()) : hosts;
        return new NagiosObjects(
                status.cluster(),
                status.nodes().stream().filter(NagiosObjects::isPermanent).toList(),
                ObjectCheck.of(status),
                String.join(",", asked));
    }

    /**
     * Returns true if the user should specify the agents, because the cluster has no permanent node whose address would
     * outlast a deployment.
     */
    public static boolean needsHosts(ClusterStatus status) {
        return status.nodes().stream().noneMatch(NagiosObjects::isPermanent);
    }

    private static boolean isPermanent(NodeStatus node) {
        return node.lifetime() == Lifetime.PERMANENT;
    }

    /**
     * Selects the agents to query by default. Instances of an application are selected only if there is no permanent
     * node, because their addresses change. The nodes that are most likely to respond come first, which is the order of
     * the {@link NodeState} constants.
     */
    private static List<String> defaultAgents(List<NodeStatus> nodes) {
        return preferring(NagiosObjects::isPermanent, preferring(NagiosObjects::wasSeen, nodes)).stream()
                .sorted(Comparator.comparing(NodeStatus::state))
                .map(NagiosObjects::address)
                .distinct()
                .limit(DEFAULT_AGENT_COUNT)
                .toList();
    }

    private static List<NodeStatus> preferring(Predicate<NodeStatus> wanted, List<NodeStatus> nodes) {
        return nodes.stream().anyMatch(wanted) ? nodes.stream().filter(wanted).toList() : nodes;
    }

    private static boolean wasSeen(NodeStatus node) {
        return node.state() != NodeState.UNKNOWN;
    }

    /**
     * Validates the format of an agent's address, and returns the address.
     *
     * @throws IllegalArgumentException if the format is invalid; the message names the valid formats
     */
    public static String requireAgent(String text) {
        Matcher parts = AGENT.matcher(text);
        try {
            if (parts.matches()) {
                Node.requireHost(Objects.requireNonNullElse(parts.group("address"), parts.group("name")));
                Node.requirePort(Integer.parseInt(Objects.requireNonNullElse(parts.group("port"), "1")));
                return text;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(rule(text), e);
        }
        throw new IllegalArgumentException(rule(text));
    }

    private static String rule(String text) {
        return "\"" + text + "\" must be HOST, HOST:PORT, [IPV6] or [IPV6]:PORT";
    }

    /** Returns the objects for Nagios, based on its default templates. */
    public List<String> nagios() {
        List<String> lines = new ArrayList<>(List.of(
                "# The cluster " + cluster + ", by awa nagios config.",
                "define command {",
                "    command_name  " + command(),
                "    command_line  $USER1$/check_awa --conf /etc/awa-snmp --cluster " + cluster + " -H $ARG1$ $ARG2$",
                "}"));
        nodes.forEach(node -> lines.addAll(List.of(
                "define host {",
                "    use            generic-host",
                "    host_name      " + node.name(),
                "    address        " + node.host(),
                "    check_command  " + command() + "!" + hosts + "!--node " + node.name(),
                "    parents        " + clusterHost(),
                "    notification_options d,r",
                "    check_interval 1",
                "    retry_interval 1",
                "    max_check_attempts 2",
                HOST_CONTACTS,
                NO_FLAP_DETECTION,
                "}")));
        lines.addAll(List.of(
                "define host {",
                "    use            generic-host",
                "    host_name      " + clusterHost(),
                "    address        127.0.0.1",
                "    check_command  " + command() + "!" + hosts + "!-w offline=999999 --quorum ok",
                "    check_interval 1",
                "    retry_interval 1",
                "    max_check_attempts 2",
                HOST_CONTACTS,
                NO_FLAP_DETECTION,
                "}",
                "define service {",
                "    use                 generic-service",
                "    host_name           " + clusterHost(),
                "    service_description AWA",
                "    check_command       " + command() + "!" + hosts + clusterOptions(),
                "    check_interval      1",
                "    retry_interval      1",
                "    max_check_attempts  2",
                NO_FLAP_DETECTION,
                "}"));
        checks.forEach(check -> lines.addAll(nagiosService(check)));
        return lines;
    }

    private String clusterOptions() {
        var options = new StringJoiner(" ", "!", "").setEmptyValue("");
        if (!nodes.isEmpty()) {
            options.add("--except-offline " + names());
        }
        if (!checks.isEmpty()) {
            options.add("--except " + references());
        }
        return options.toString();
    }

    /**
     * Returns the Nagios service for one check. Notifications for UNKNOWN are off, because the check is UNKNOWN
     * whenever the cluster has no quorum or is unreachable.
     */
    private List<String> nagiosService(ObjectCheck check) {
        return List.of(
                "define service {",
                "    use                 generic-service",
                "    host_name           " + clusterHost(),
                "    service_description " + check.description(),
                "    check_command       " + command() + "!" + hosts + "!--" + check.description() + " --dependent",
                "    notification_options w,c,r",
                "    check_interval      1",
                "    retry_interval      1",
                "    max_check_attempts  2",
                NO_FLAP_DETECTION,
                "}");
    }

    /** Returns the objects for Icinga 2. */
    public List<String> icinga() {
        return new IcingaObjects(this).lines();
    }

    String references() {
        return checks.stream().map(ObjectCheck::reference).collect(Collectors.joining(","));
    }

    String names() {
        return nodes.stream().map(NodeStatus::name).collect(Collectors.joining(","));
    }

    /**
     * Returns the name of the check command. It is different for each cluster, since a monitoring system may monitor
     * several.
     */
    String command() {
        return clusterHost();
    }

    String clusterHost() {
        return "awa-" + cluster;
    }

    private static String address(NodeStatus node) {
        return isV6(node) ? "[" + node.host() + "]" : node.host();
    }

    static boolean isV6(NodeStatus node) {
        return node.host().indexOf(':') >= 0;
    }
}
