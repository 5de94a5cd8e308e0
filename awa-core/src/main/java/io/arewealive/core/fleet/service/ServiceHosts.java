package io.arewealive.core.fleet.service;

import io.arewealive.status.NodeStatus;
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

    /** Also accepts the name with a domain. That is enough to prefer a node, but not to suppress an alert: other domains may have the name, too. */
    public static boolean isLikelyOf(NodeStatus node, String host) {
        return isOf(node, host)
                || host.regionMatches(true, 0, node.name() + ".", 0, node.name().length() + 1);
    }
}
