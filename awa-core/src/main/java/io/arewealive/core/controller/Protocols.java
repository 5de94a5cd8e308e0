package io.arewealive.core.controller;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.util.Optional;

/**
 * Determines from the status whether the features of a {@link Protocol} version may be used. A node whose version is
 * unknown does not prevent their use.
 */
public final class Protocols {
    private Protocols() {}

    /** Returns a node that is known to have an earlier version. */
    public static Optional<NodeStatus> findEarlier(ClusterStatus status, int version) {
        return status.nodes().stream()
                .filter(node -> node.protocol().orElse(version) < version)
                .findFirst();
    }

    public static boolean allSupport(ClusterStatus status, int version) {
        return findEarlier(status, version).isEmpty();
    }
}
