package io.arewealive.core.fleet.service;

import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.Set;

/** Relates the hosts of services to nodes, without a name server: all nodes must come to the same result. */
public final class ServiceHosts {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    private ServiceHosts() {}

    public static boolean isLoopback(String host) {
        return LOOPBACK.contains(host);
    }

    /** Returns whether a host is given by the address or the name of this node. */
    public static boolean isOf(NodeStatus node, String host) {
        return host.equalsIgnoreCase(node.host()) || host.equalsIgnoreCase(node.name());
    }

    /** Returns the nodes on a host. A similar name counts only if no node has exactly this host. */
    public static List<NodeStatus> nodesOn(String host, List<NodeStatus> nodes) {
        List<NodeStatus> exact = nodes.stream().filter(node -> isOf(node, host)).toList();
        return exact.isEmpty()
                ? nodes.stream().filter(node -> isLikelyOf(node, host)).toList()
                : exact;
    }

    /** Also accepts the name with a domain. That is enough to prefer a node, but not to suppress an alert: other domains may have the name, too. */
    private static boolean isLikelyOf(NodeStatus node, String host) {
        return isOf(node, host)
                || host.regionMatches(true, 0, node.name() + ".", 0, node.name().length() + 1);
    }
}
