package io.arewealive.core.fleet.service;

/**
 * Facts about a service that the cluster keeps even after the nodes that reported them are gone.
 *
 * @param hasHadNode whether a node has ever been on the service's host. If so, nodes on other hosts must not run the
 *     service's local commands
 * @param isSwitchable whether the service is a master, and some node has had a command to change the roles in the
 *     service's group
 * @param port the service's port, for the commands of other services in its group; empty if it is unknown
 * @param isRedis whether the service has the {@code redis} probe
 */
public record Ties(boolean hasHadNode, boolean isSwitchable, String port, boolean isRedis) {
    public static final Ties NONE = new Ties(false, false, "", false);
}
