package io.arewealive.core.fleet.operation;

import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.util.Optional;

/**
 * Selects the services or instances that a command applies to.
 *
 * @param group a name, a cluster of services, a host, {@code local} for the host of the node that executes the command,
 *     or {@code all}
 * @param type a kind or a mode, or {@code all}
 * @param localHost the host of the node that executes the command
 * @param localNode the name of that node
 */
public record TargetSelection(String group, String type, String localHost, String localNode) {

    /** Selects everything. */
    public static final String ALL = "all";

    private static final String LOCAL = "local";

    /** Creates a selection in which {@code local} refers to the node that reported the given status. */
    public static TargetSelection of(String group, String type, ClusterStatus status) {
        return new TargetSelection(
                group,
                type,
                status.nodes().stream()
                        .filter(node -> node.id().equals(status.viewerId()))
                        .map(NodeStatus::host)
                        .findFirst()
                        .orElse(""),
                status.viewer());
    }

    /** Returns whether a service is selected. */
    public boolean matches(ServiceStatus service) {
        boolean isOnOwnLoopback = group.equals(LOCAL)
                && ServiceHosts.isLoopback(service.host())
                && service.node().equals(Optional.of(localNode));
        return (isOnOwnLoopback || isIn(service.name(), service.cluster(), service.host()))
                && isOf(service.kind(), service.mode());
    }

    /** Returns whether an instance is selected. */
    public boolean matches(InstanceStatus instance) {
        return isIn(instance.name(), "", instance.ip()) && isOf("instance", instance.provider());
    }

    private boolean isIn(String name, String cluster, String host) {
        return group.equals(ALL)
                || group.equals(name)
                || (!cluster.isEmpty() && group.equals(cluster))
                || group.equals(host)
                || (group.equals(LOCAL) && host.equals(localHost));
    }

    private boolean isOf(String kind, String mode) {
        return type.equals(ALL) || type.equals(kind) || type.equals(mode);
    }

    /** Describes this selection for error messages, such as {@code "web" and "http"}. */
    public String text() {
        return "\"" + group + "\"" + (type.equals(ALL) ? "" : " and \"" + type + "\"");
    }
}
