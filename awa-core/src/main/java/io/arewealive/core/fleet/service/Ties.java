package io.arewealive.core.fleet.service;

/**
 * Facts about a service that the cluster keeps even after the nodes that reported them are gone.
 *
 * @param hasHadNode whether a node has ever been on the service's host, so that nodes on other hosts must not run its
 *     local commands
 * @param isSwitchable whether the service is a master in a group whose roles a node could change
 * @param port the service's port, for the commands of other services in its group; empty if it is unknown
 */
public record Ties(boolean hasHadNode, boolean isSwitchable, String port) {
    public static final Ties NONE = new Ties(false, false, "");
}
