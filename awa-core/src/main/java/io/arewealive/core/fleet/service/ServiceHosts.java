package io.arewealive.core.fleet.service;

import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.Set;

/** Matches the hosts of services to nodes. No DNS lookups are used, because all nodes must get the same result. */
public final class ServiceHosts {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    private ServiceHosts() {}

    public static boolean isLoopback(String host) {
        return LOOPBACK.contains(host);
    }

    /** Returns true if the host equals the node's address or the node's name, ignoring case. */
    public static boolean isOf(NodeStatus node, String host) {
        return host.equalsIgnoreCase(node.host()) || host.equalsIgnoreCase(node.name());
    }

    /**
     * Returns the nodes on a host. If no node matches the host exactly, a node whose name equals the host without its
     * domain also counts.
     */
    public static List<NodeStatus> nodesOn(String host, List<NodeStatus> nodes) {
        List<NodeStatus> exact = nodes.stream().filter(node -> isOf(node, host)).toList();
        return exact.isEmpty()
                ? nodes.stream().filter(node -> isLikelyOf(node, host)).toList()
                : exact;
    }

    /**
     * Returns true if the host matches the node, or is the node's name followed by a domain. Such a match is good
     * enough to prefer a node, but not to suppress an alert, because other domains may use the same name.
     */
    private static boolean isLikelyOf(NodeStatus node, String host) {
        return isOf(node, host)
                || host.regionMatches(true, 0, node.name() + ".", 0, node.name().length() + 1);
    }
}
