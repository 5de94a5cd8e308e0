package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.liveness.Ring;

/**
 * The cluster sizes at which the nodes change how they communicate. All nodes must use the same limits, so they are not
 * configurable.
 *
 * @param fullMesh the largest number of nodes that all monitor each other
 * @param view the largest number of nodes that form a JGroups view
 * @param firstTier the number of observers that pull the log from voters
 */
public record SizeLimits(int fullMesh, int view, int firstTier) {
    /** The limits that all releases use. Simulations also use smaller limits. */
    public static final SizeLimits STANDARD = new SizeLimits(Ring.MAX_SMALL_CLUSTER, 20, 20);
}
