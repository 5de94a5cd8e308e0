package io.arewealive.core.fleet.service;

/**
 * What the cluster remembers of a service beyond the life of the nodes that have shown it.
 *
 * @param hasHadNode whether a node has been on its host, so that no other one may run its local commands
 * @param isSwitchable whether it is a master in a group whose roles a node could change
 * @param port its port, for the commands of other services in its group; empty if it is unknown
 */
public record Ties(boolean hasHadNode, boolean isSwitchable, String port) {
    public static final Ties NONE = new Ties(false, false, "");
}
