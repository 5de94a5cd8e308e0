package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.liveness.Ring;

/**
 * The sizes at which a cluster changes how its nodes communicate. All nodes must use the same ones, so they are not settings.
 *
 * @param fullMesh the largest number of nodes that all monitor each other
 * @param view the largest number of nodes that form a JGroups view
 * @param firstTier the number of observers that pull the log from voters
 */
public record SizeLimits(int fullMesh, int view, int firstTier) {
    /** The limits of all releases. Simulations use smaller ones, too. */
    public static final SizeLimits STANDARD = new SizeLimits(Ring.MAX_SMALL_CLUSTER, 20, 20);
}
